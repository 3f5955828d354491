import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { ExerciseProposal, MakingStep, Omission } from '../../../preload/contract/exercise.ts'
import { controllerOf, type Unstructured } from '../../api/machinery/object.ts'
import { withHeadlessCluster } from '../../cluster/console/headless-cluster.node.ts'
import type { LabCapture } from '../../cluster/console/lab-capture.ts'
import { groupBy } from '../../explain/objects/group-by.ts'
import { isAddonAsset } from '../lessons/format/addon-assets.ts'
import type { Lesson } from '../lessons/format/lesson.ts'
import { loadLesson } from '../lessons/format/load.ts'
import { LessonRunner } from '../lessons/runner/runner.ts'
import { testLesson } from '../lessons/tester/tester.ts'
import { isOwn, type Candidate } from './candidates.ts'
import { Comparison } from './comparison.ts'
import { disclosureOf } from './disclosure.ts'
import { lessonFiles, type Draft } from './lesson-files.ts'
import { holding, proposeChecks } from './propose.ts'
import { planRepair, type Repair } from './repair.ts'
import { enabledAddons, specFields } from './spec-fields.ts'
import { planStart, type Start } from './start.ts'
import { typedScript, whyNotRepeatable, type TypedCommand } from './typed-commands.ts'
import { isRolling } from './workloads.ts'

export interface MakeRequest {
  readonly id: string
  readonly start: LabCapture
  readonly end: LabCapture
  readonly commands: readonly TypedCommand[]
  /** For lessons under test. The caller removes it. */
  readonly folder: string
}

export type Made =
  | { readonly draft: Draft; readonly proposal: ExerciseProposal }
  | { readonly message: string; readonly omissions: readonly Omission[] }

interface Plan {
  readonly comparison: Comparison
  readonly start: Start
  readonly repair: Repair
  readonly draft: Draft
  readonly found: readonly Candidate[]
}

const deletionGuard = 'What your repair kept still exists, and the repair still works with new pods'

/** Proposes an exercise, and tests it. It boots two or three headless clusters. */
export async function makeExercise(request: MakeRequest, onStep: (step: MakingStep) => void = () => {}): Promise<Made> {
  const plan = await rehearse(request, onStep)
  const { comparison, repair, found } = plan
  const failure = (message: string): Made => ({ message, omissions: comparison.omissions })
  if (repair.script === '') return failure('No object or node file has changed since the start.')
  const [checks, optional, guards] = ['check', 'optional', 'guard'].map((role) =>
    found.filter((each) => each.role === role),
  )
  if (!checks?.length || !optional || !guards)
    return failure('Nothing works after your changes that did not work at the start, so there is nothing to check.')

  onStep('test')
  const test = async (solution: string): Promise<Draft> => {
    const draft = { ...plan.draft, checks, guards, solution }
    const offered: Candidate[] = []
    const onSolved = async (runner: LessonRunner): Promise<void> =>
      void offered.push(...(await holding(runner, optional)))
    await testLesson(load(draft, request.folder), { only: 'solution', onSolved })
    return { ...draft, checks: [...checks, ...offered] }
  }
  const typed = typedScript(request.commands, comparison.firstMachine)
  let rewritten = comparison.keys.areIn(typed)
    ? 'One of your commands holds a key or a token of this lab.'
    : whyNotRepeatable(request.commands, generatedNames(request))
  // With -e, a command that needs one of the teacher's files ends the script.
  let draft = rewritten ? undefined : await test(`#!/bin/bash -e\n${typed}`).catch(() => undefined)
  if (!draft) rewritten ??= 'Your commands alone do not repair a new cluster.'
  try {
    draft ??= await test(repair.script)
  } catch (error) {
    return failure(
      `The exercise fails its test: ${(error as Error).message.replace(/^details\.steps\[0\]\.verify:/, 'the check')}`,
    )
  }
  const files = lessonFiles(draft, { title: '', task: '', checks: [...draft.checks.keys()], withSolution: true })
  if (Object.values(files).some((text) => comparison.keys.areIn(text)))
    return failure('The exercise would hold a key or a token of this lab.')
  return { draft, proposal: proposalOf(plan, draft, files, checks.length, rewritten) }
}

/** Plans the setup and the repair against a new cluster, and runs both there. */
async function rehearse(request: MakeRequest, onStep: (step: MakingStep) => void): Promise<Plan> {
  const { id, start: marked, end, folder } = request
  const addons = enabledAddons(marked.objects.length > 0 ? marked : end)
  const nothing = { setup: '', manifests: {}, mayChange: undefined, checks: [], guards: [], solution: '' }
  const empty: Draft = { id, spec: specFields(marked.spec), addons, ...nothing }
  const bare = load(empty, folder)
  return withHeadlessCluster(
    // kubeadm writes the lab's name into objects and files, which is no change of the teacher's.
    { ...bare.spec, name: marked.spec.name },
    async (run, _score, _notes, capture) => {
      const runner = new LessonRunner(run)
      await runner.install(bare)
      // A node gets some of its files at its first login.
      for (const { name } of bare.spec.machines) await run({ machine: name, argv: ['true'], fast: true })
      await runner.skip(10)
      const comparison = new Comparison(capture(), marked, end)
      const [start, repair] = [planStart(comparison), planRepair(comparison)]
      const draft = {
        ...empty,
        setup: start.script,
        manifests: start.manifests,
        mayChange: mayChange(comparison, repair),
      }
      if (repair.script === '') return { comparison, start, repair, draft, found: [] }
      // The repair may ask for a placeholder.
      const lesson = load({ ...draft, solution: repair.script }, folder)
      await runner.install({ ...lesson, assets: lesson.assets.filter((asset) => !isAddonAsset(asset)) })
      const { error } = await runner.setUp(lesson.steps[0])
      if (error) throw new Error(`The start could not be set up: ${error}`)
      const found = await proposeChecks({ comparison, start, repair, runner, capture, onStep })
      const [broken] = (await runner.verify('true')).checks
      if (broken)
        comparison.omit({
          subject: 'The guard against deletions and temporary repairs',
          reason: `Your repair breaks it. ${broken.found ?? ''}`,
        })
      return { comparison, start, repair, draft: broken ? { ...draft, mayChange: undefined } : draft, found }
    },
    undefined,
    'calls',
  )
}

function load(draft: Draft, parent: string): Lesson {
  const folder = mkdtempSync(join(parent, 'lesson-'))
  const choices = { title: 'Exercise', task: '', checks: [...draft.checks.keys()], withSolution: true }
  for (const [path, text] of Object.entries(lessonFiles(draft, choices))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return loadLesson(folder)
}

/** Any field may change, since a fault can be repaired at either end. Only what the teacher deleted may go. */
function mayChange({ start, end }: Comparison, { deleted }: Repair): string[] {
  const objects = [...start.objects.values(), ...end.objects.values()]
  const entries = (some: readonly Unstructured[], fields: string): string[] =>
    [...groupBy(some, ({ kind, metadata }) => [`${kind} ${metadata.namespace ? `${metadata.namespace}/` : ''}`])].map(
      ([prefix, group]) => `${prefix}${[...new Set(group.map(({ metadata }) => metadata.name))].join(',')}${fields}`,
    )
  // A pod that the entries do not name is the learner's experiment, and cannot stand in for a workload.
  const kinds = new Set(objects.flatMap(({ kind = '' }) => (kind === 'Pod' ? [] : kind)))
  const pods = objects.filter(({ kind }) => kind === 'Pod')
  return [`${[...kinds].sort().join(',')} * *`, ...entries(pods, ' *'), ...entries(deleted, ''), 'rights * * * *']
}

function generatedNames({ start, end }: MakeRequest): string[] {
  const isGenerated = (object: Unstructured): boolean =>
    ['Deployment', 'ReplicaSet', 'DaemonSet', 'Job', 'CronJob'].includes(controllerOf(object)?.kind ?? '')
  const names = [...start.objects, ...end.objects].filter(isGenerated).map(({ metadata }) => metadata.name ?? '')
  return names.sort((a, b) => b.length - a.length)
}

function proposalOf(
  { comparison, start, repair }: Plan,
  draft: Draft,
  files: Readonly<Record<string, string>>,
  recommended: number,
  rewritten: string | undefined,
): ExerciseProposal {
  const [first] = start.objects.filter((object) => isRolling(object) && isOwn(object))
  const application = first?.metadata.namespace === 'default' ? first.metadata.name : first?.metadata.namespace
  return {
    title: `Repair ${application ?? 'the cluster'}`,
    checks: draft.checks.map(({ text }, index) => ({ text, isRecommended: index < recommended })),
    guards: [...draft.guards.map(({ text }) => text), ...(draft.mayChange ? [deletionGuard] : [])],
    solution: draft.solution.replace(/^#!.*\n/, ''),
    rewritten,
    objectCount: start.objects.length,
    nodeFiles: start.nodeFiles,
    secrets: disclosureOf({ files, start: start.objects, repair: repair.written }, comparison.secrets),
    omissions: comparison.omissions,
  }
}
