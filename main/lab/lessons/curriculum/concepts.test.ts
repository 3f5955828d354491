import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { guideId } from '../../../../preload/contract/lessons.ts'
import { builtInFolder, builtInIds, builtInLesson } from '../format/catalogue.ts'
import { concepts, untaughtUses } from './concepts.ts'
import { loadLesson } from '../format/load.ts'
import { readPathsFile } from '../progress/study-paths.ts'
import { scratchFolder } from '../testing/fixtures.ts'

const table = JSON.parse(readFileSync(join(builtInFolder(), 'concepts.json'), 'utf8'))
const lessons = new Map(
  builtInIds().map((id) => {
    const lesson = builtInLesson(id)
    const declared = (key) => [...lesson[key], ...(table[id]?.[key] ?? [])]
    return [id, { ...lesson, teaches: declared('teaches'), uses: declared('uses') }]
  }),
)
const lessonsIn = (sections) => sections.flatMap((section) => section.lessons.map((lesson) => lessons.get(lesson)))
// An optional lesson may be skipped, so what it teaches counts for no other.
const paths = readPathsFile().map(({ id, sections }) => ({
  id,
  lessons: lessonsIn(sections.filter(({ optional }) => !optional)),
  optional: lessonsIn(sections.filter(({ optional }) => optional)),
}))
const { lessons: foundations, optional: primers } = paths.find(({ id }) => id === 'foundations')

/** What gives a concept away in code. */
const inCode = {
  pipe: / \| /,
  redirection: / >>? /,
  'command-substitution': /\$\(/,
  quoting: /'/,
  'sh-c': /\bsh -c\b/,
  'shell-variable': /\$[a-z]|^export /m,
  curl: /\bcurl\b/,
  wget: /\bwget\b/,
  ssh: /\bssh /,
  systemd: /systemctl|journalctl/,
  'editing-files': /\bnano\b|\bsed -i/,
  describe: /kubectl.* describe /,
  logs: /kubectl.* logs\b/,
  exec: /kubectl.* exec\b/,
  yaml: /\.yaml\b|-o yaml/,
  manifest: /(apply|create|replace) -f/,
  'dry-run': /--dry-run/,
  edit: /kubectl.* edit\b/,
  patch: /kubectl.* patch\b/,
  jsonpath: /jsonpath/,
  metrics: /kubectl top/,
  'environment-variable': /printenv|\benv(From)?:|set env/,
  deployment: /\bdeployments?\b/,
  replicaset: /\breplicasets?\b/,
  scaling: /kubectl.* scale\b/,
  rollout: /\brollout\b|set image/,
  label: / -[lL] |--show-labels|kubectl.* label\b/,
  namespace: / -n [a-z]| -A\b|namespaces?\b/,
  statefulset: /statefulset/,
  daemonset: /daemonset/,
  job: /\bjobs?\b/,
  cronjob: /cronjob/,
  configmap: /configmap/i,
  secret: /\bsecret/,
  volume: /volumeMounts|volumes:/,
  service: /\bservices?\b|\bexpose\b/,
  'node-port': /node-?port/i,
  'load-balancer': /LoadBalancer/,
  'node-selector': /nodeSelector/,
  ingress: /\bingress\b/,
  'static-pod': /kubernetes\/manifests/,
  crictl: /crictl/,
  etcd: /etcd/,
}
/** And in the prose of a step. */
const inProse = {
  manifest: /\bmanifest/,
  yaml: /YAML/,
  'editing-files': /\bEditor\b/,
  deployment: /Deployment/,
  replicaset: /ReplicaSet/,
  service: /\bServices?\b/,
  namespace: /\b[Nn]amespace/,
  label: /\b(label|selector)/,
  configmap: /ConfigMap/,
  secret: /\bSecret/,
  taint: /\btaint/,
  kubelet: /kubelet/,
  scheduler: /scheduler/,
  'api-server': /API server/,
}

const code = /```\w*\n([^]*?)```|`([^`]+)`/g
const codeOf = (markdown) => [...markdown.matchAll(code)].map(([, block, span]) => block ?? span).join('\n')
const matching = (patterns, text) => Object.keys(patterns).filter((concept) => patterns[concept].test(text))
const conceptsIn = (markdown) => [
  ...matching(inCode, codeOf(markdown)),
  ...matching(inProse, markdown.replace(code, '')),
]
const conceptsInHelp = ({ hints, solution = '' }) => [
  ...hints.flatMap(conceptsIn),
  ...matching(inCode, solution.replace(/^#.*/gm, '')),
]

test('the table names lessons and concepts that exist', () => {
  expect(Object.keys(table).filter((id) => !lessons.has(id))).toEqual([])
  const all = [...lessons.values()]
  const named = [
    ...all.flatMap(({ teaches, uses }) => [...teaches, ...uses]),
    ...Object.keys({ ...inCode, ...inProse }),
  ]
  expect(named.filter((concept) => !concepts.includes(concept))).toEqual([])
})

test.each(paths)('$id teaches each concept before it uses it', ({ id, lessons }) => {
  const known = id === 'foundations' ? [] : foundations.flatMap(({ teaches }) => teaches)
  expect(untaughtUses(lessons, known)).toEqual([])
})

test('the primers assume only the guide', () => {
  const guide = lessons.get(guideId)
  for (const lesson of primers) {
    expect(lesson.prerequisites).toEqual([guideId])
    expect(untaughtUses([lesson], guide.teaches)).toEqual([])
  }
})

test('no lesson needs a primer', () => {
  expect(primers.map(({ id }) => id)).toEqual(['tasks/shell-basics'])
  const needing = [...lessons.values()].filter(({ prerequisites }) =>
    primers.some(({ id }) => prerequisites.includes(id)),
  )
  expect(needing.map(({ id }) => id)).toEqual([])
})

test('a lesson that comes too early is reported', () => {
  const early = ['tour/01-cluster', 'tasks/first-pod', 'tasks/labels-selectors'].map((id) => lessons.get(id))
  expect(untaughtUses(early)).toContain('tasks/labels-selectors uses service before it is taught')
})

// The guide shows more commands than it teaches, and no lesson counts on those.
test.each([...foundations.slice(1), ...primers])(
  '$id declares what it uses, and teaches in its text, not in its help',
  (lesson) => {
    const { teaches, uses, steps, finish } = lesson
    expect(teaches.length + uses.length).toBeGreaterThan(0)
    const known = new Set(uses)
    const faults = steps.flatMap((step, index) => {
      const { question, experiment, explanation } = step.prediction ?? {}
      const inText = conceptsIn([step.text, question, experiment, explanation].join('\n'))
      for (const concept of inText) if (teaches.includes(concept)) known.add(concept)
      const used = new Set([...inText, ...conceptsInHelp(step)])
      return [...used].filter((concept) => !known.has(concept)).map((concept) => `step ${index + 1}: ${concept}`)
    })
    const inDebrief = matching(inCode, codeOf(finish.text)).filter((it) => !known.has(it) && !teaches.includes(it))
    expect([...faults, ...inDebrief.map((concept) => `finish: ${concept}`)]).toEqual([])
  },
)

test('a lesson folder may declare concepts, from the same list', () => {
  const backend = { imageid: 'kubernetes-kubeadm-1node' }
  const load = (keys) => loadLesson(scratchFolder({ 'index.json': { title: 'A', backend, ...keys } }))
  expect(load({ teaches: ['pipe'] })).toMatchObject({ teaches: ['pipe'], uses: [] })
  expect(() => load({ uses: ['pipes'] })).toThrow(/uses.*must be one of terminal, /)
})
