import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import type { Pod } from '../../main/api/generated/types.ts'
import { parseYaml } from '../../main/api/machinery/codec/yaml.ts'
import { standardSpec } from '../../main/cluster/spec/spec.ts'
import { readOverrides } from '../../main/node-commands/kubeadm/read-overrides.ts'
import { controlPlaneManifests } from '../../main/node-commands/kubeadm/static-pods.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-kubeadm-'))
afterAll(() => rmSync(folder, { recursive: true }))
const spec = { ...standardSpec('kubernetes', 1, 0), serviceCidr: '10.32.0.0/24' }
const machine = spec.machines[0]!

const configuration = (version: string, fields: string): string => `apiVersion: kubeadm.k8s.io/${version}
kind: ClusterConfiguration
kubernetesVersion: v1.34.0
networking: {podSubnet: ${spec.podCidr}, serviceSubnet: ${spec.serviceCidr}}
${fields}`

/** A dry run of the real kubeadm, which only writes to a temporary folder. */
function realKubeadm(version: string, fields: string, phase: string) {
  const output = mkdtempSync(join(folder, 'run-'))
  const node = `apiVersion: kubeadm.k8s.io/${version}
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: ${machine.address}}
nodeRegistration: {name: ${machine.name}, criSocket: "unix://${output}/cri.sock"}`
  writeFileSync(join(output, 'config'), `${node}\n---\n${configuration(version, fields)}`)
  const { stderr, error } = spawnSync('kubeadm', `init phase ${phase} --dry-run --config config`.split(' '), {
    cwd: output,
    encoding: 'utf8',
    env: { PATH: process.env.PATH, KUBEADM_INIT_DRYRUN_DIR: output },
  })
  if (error) throw error
  const paths = readdirSync(output, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.yaml'))
  return { stderr, pods: paths.map((path) => parseYaml(readFileSync(join(output, path), 'utf8')) as Pod) }
}

/** Leaves out the image, and the volumes that depend on the host's folders. */
function comparable({ spec }: Pod) {
  const portable = <T extends { name: string }>(list: readonly T[] = []) =>
    list.filter(({ name }) => !/^(etc|usr)-/.test(name))
  const container = spec!.containers[0]!
  return { ...container, image: '', volumeMounts: portable(container.volumeMounts), volumes: portable(spec!.volumes) }
}

test.each([
  [
    'v1beta4',
    `apiServer:
  extraArgs:
  - {name: authorization-config, value: /auth/config.yaml}
  - {name: service-account-issuer, value: b}
  - {name: service-account-issuer, value: a}
  extraVolumes:
  - {name: auth, hostPath: /root/auth, mountPath: /auth}
  - {name: ca-certs, hostPath: /ssl, mountPath: /etc/ssl, readOnly: true, pathType: Directory}
controllerManager: {extraEnvs: [{name: A, value: b}], extraArgs: [{name: leader-elect-retry-period, value: 3s}]}
scheduler: {extraArgs: [{name: bind-address, value: 0.0.0.0}]}
etcd: {local: {dataDir: /data, extraArgs: [{name: listen-metrics-urls, value: "http://0.0.0.0:2400"}]}}`,
  ],
  ['v1beta3', 'apiServer: {extraArgs: {authorization-mode: RBAC, audit-log-path: "-"}}'],
])('a %s configuration gives the manifests of the real kubeadm', { timeout: 60_000 }, (version, fields) => {
  const overrides = readOverrides(parseYaml(configuration(version, fields)))
  const ours = controlPlaneManifests(spec, machine, { kubeadm: '1.35', overrides })
  const real = ['control-plane all', 'etcd local'].flatMap((phase) => realKubeadm(version, fields, phase).pods)
  expect(real).toHaveLength(4)
  for (const pod of real) expect(comparable(ours[`${pod.metadata.name}.yaml`] as Pod)).toEqual(comparable(pod))
})

test.each([
  ['apiServer: {extraArgs: {v: "2"}}', /cannot unmarshal object into .*extraArgs of type \[\]v1beta4.Arg/],
  ['scheduler: {extraArgs: [{name: v, value: 2}]}', /cannot unmarshal number into .*extraArgs.value of type string/],
  ['scheduler: {extraArgs: [{value: a}]}', /scheduler.extraArgs: Invalid value: "index 0": argument has no name/],
  ['etcd: {local: {dataDir: data}}', /etcd.local.dataDir: Invalid value: "data": path is not absolute/],
])('both refuse %s', { timeout: 60_000 }, (fields, message) => {
  expect(realKubeadm('v1beta4', fields, 'control-plane all').stderr).toMatch(message)
  expect(() => readOverrides(parseYaml(configuration('v1beta4', fields)))).toThrow(message)
})
