/** What a shell may know of cluster specs: it asks the lab, never the cluster. */
export {
  bareSpec,
  emptySpec,
  exampleSpec,
  haSpec,
  runtimeNamed,
  singleSpec,
  SpecError,
  standardSpec,
  withCloud,
  withContainerRuntime,
  withDualStack,
  workersMax,
  type ClusterSpec as LabSpec,
} from '../../cluster/spec/spec.ts'
export { versionNamed, withKubernetesVersion } from '../../cluster/spec/version-spec.ts'
export { defaultSeed, markExplicitSeed } from '../../cluster/spec/seed.ts'
