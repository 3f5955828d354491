import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { currentPlace, moved } from './moved.ts'
import { groups, listedPages, pages, tutorialPages } from './pages.ts'
import { manualLink, renderPage } from './render.ts'
import { searchManual } from './search.ts'

const html = new Map([...pages].map(([name, page]) => [name, renderPage(page)]))
const found = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, value]) => value!)
const targets = new Set(
  [...html].flatMap(([name, text]) => ['', ...found(text, /data-anchor="(.*?)"/g)].map((id) => manualLink(name, id))),
)

it('lists the pages of the index under unique names, and the tutorial first', () => {
  const listed = found(readFileSync('docs/index.md', 'utf8'), /^(?:-|\d\.) \[.*?\]\((.+?\.md)\)/gm)
  expect(listedPages.map(({ path }) => path)).toEqual(listed)
  expect(pages.size).toBe(listed.length + 1)
  expect([groups[0]!.title, listedPages[0]!.name]).toEqual(['Tutorial', 'installing'])
})

it('leads from each page of the tutorial to the next', () => {
  const tutorial = groups[0]!.pages.map(({ name }) => name)
  const next = tutorial.flatMap((name) => found(html.get(name)!, /Next: <a href="(.*?)"/g))
  expect(next).toEqual(tutorial.slice(1).map((name) => manualLink(name)))
})

it.each([
  ['guide/faults.md', 'problems.md', 'problems'],
  ['guide/faults.md', '../problems.md', 'problems-reference'],
  ['time.md', 'problems.md', 'problems-reference'],
  ['time.md', 'guide/problems.md', 'problems'],
])('leads from %s by the link %s to the page %s', (path, link, name) => {
  const text = renderPage({ name: 'page', path, title: '', markdown: `[link](${link})` })
  expect(found(text, /href="(.*?)"/g)).toEqual([manualLink(name)])
})

const releasedPages = `addons administration building-images checkpoints cli component-configuration conformance
  container-security curriculum diagnosis differences downloads etcd exams getting-started images install killercoda
  kubeconfig labs lessons map node-setup node-shell objects performance program-limits real-clusters recovery rehearse
  routing servers settings shell spec-files storage-format terminal testing time traffic upgrading versions vim window
  workspace writing-lessons`.split(/\s+/)
const opened = (page: string, heading?: string) => {
  const { name, anchor } = currentPlace(page, heading)
  return manualLink(name, anchor)
}

it('opens every page name of an earlier release', () => {
  expect(releasedPages.filter((page) => !targets.has(opened(page)))).toEqual([])
})

it('opens every heading that a release since 0.6.0 had', () => {
  const released = JSON.parse(readFileSync('test/architecture/released-manual.json', 'utf8')) as Record<string, string>
  const places = Object.entries(released).flatMap(([page, ids]) => ids.split(' ').map((id) => [page, id] as const))
  expect(places.length).toBeGreaterThan(300)
  expect(places.filter((place) => !targets.has(opened(...place)))).toEqual([])
})

it.each([
  ['etcd', undefined, 'administration/etcd'],
  ['etcd', 'back-up-and-restore', 'administration/back-up-and-restore'],
  ['etcd', 'no-such-heading', 'administration/etcd'],
  ['building-images', 'build-limits', 'images/build-limits'],
  ['shell', 'what-is-not-simulated', 'node-shell/what-is-not-simulated'],
  ['vim', 'commands', 'node-shell/vim'],
  ['upgrading', 'limits', 'administration/upgrade-limits'],
  ['upgrading', 'change-the-package-repository', 'administration/change-the-package-repository'],
  ['dashboards', 'kubelet', 'dashboards/kubelet'],
  ['dashboards', 'hold-and-step', 'dashboards/hold-and-step'],
  ['traffic', 'causes', 'application/causes'],
  ['traffic', 'from-a-test', 'testing/send-traffic'],
  ['images', 'placeholders', 'images/placeholders'],
  ['install', undefined, 'installers/installers-and-platforms'],
  ['install', 'self-test', 'installers/self-test'],
  ['getting-started', undefined, 'installing/install-and-start'],
  ['getting-started', 'roll-out-under-traffic', 'faults/send-traffic'],
  ['storage-format', 'what-survives-a-restart', 'saved-data/what-survives-a-restart'],
  ['storage-format', 'exam-files', 'storage-format/exam-files'],
  ['window', 'explain-a-command', 'stories-reference/inside-a-chapter'],
  ['objects', 'try-the-fix', 'problems-reference/try-the-fix'],
  ['problems', 'try-the-fix', 'problems/try-the-fix'],
  ['program-limits', 'cpu', 'limits/cpu'],
  ['differences', 'embedded-engines', 'limits/embedded-engines'],
  ['time', 'branch-limits', 'limits/the-timeline-and-branches'],
])('opens %s#%s at %s', (page, heading, route) => {
  expect(opened(page, heading)).toBe(`#/manual/${route}`)
  expect(targets).toContain(`#/manual/${route}`)
})

it('moves pages and sections only to headings that exist', () => {
  const links = [...moved.values()].map((target) => manualLink(...(target.split('#') as [string, string])))
  expect(links.filter((link) => !targets.has(link))).toEqual([])
})

it.each(['nothing', 'constructor'])('has no page named %s', (page) => {
  expect(pages.has(currentPlace(page).name)).toBe(false)
})

it('has no broken link or missing picture', () => {
  const links = [...html].flatMap(([name, text]) => found(text, /href="(#.*?)"/g).map((link) => ({ name, link })))
  expect(links.length).toBeGreaterThan(pages.size)
  expect(links.filter(({ link }) => !targets.has(link))).toEqual([])
  for (const [name, { markdown }] of pages)
    expect(found(html.get(name)!, /<(img) /g).length, name).toBe(found(markdown, /^(!)\[/gm).length)
})

it('shows HTML as text, and links only to pages and the web', () => {
  const markdown =
    '<!-- note -->\n\n# A `b`\n\n# A b\n\n<img src=x> [run](javascript:run()) [web](https://k8s.test) [up](#a-b)'
  const text = renderPage({ name: 'page', path: 'page.md', title: '', markdown })
  expect(found(text, /data-anchor="(.*?)"/g)).toEqual(['a-b', 'a-b-1'])
  expect(found(text, /href="(.*?)"/g)).toEqual(['https://k8s.test', '#/manual/page/a-b'])
  expect(text).not.toMatch(/<img|note/)
})

it.each([
  ['sh lab', undefined, ['Copy', 'Run']],
  ['sh lab', 'Run is off.', ['Run is off.', 'Copy']],
  ['sh host', undefined, ['On your computer', 'Copy']],
  ['sh', undefined, ['Copy']],
  ['yaml', undefined, ['Copy']],
])('gives a block fenced as %s (%s) the actions %j', (fence, whyNoRun, actions) => {
  const text = renderPage({ name: 'page', path: 'page.md', title: '', markdown: `~~~${fence}\nls\n~~~` }, whyNoRun)
  expect(found(text.split('</pre>')[1]!, />([^<]+)</g)).toEqual(actions)
})

it('says where each command of the tutorial runs', () => {
  const fences = tutorialPages.flatMap(({ markdown }) => found(markdown, /^ *```(.+)/gm))
  expect(new Set(fences)).toEqual(new Set(['sh lab', 'sh host', 'yaml']))
})

it('redirects no heading that exists', () => {
  const sections = [...moved.keys()].filter((key) => key.includes('#'))
  expect(sections.filter((key) => targets.has(manualLink(...(key.split('#') as [string, string]))))).toEqual([])
})

it('finds headings first, and flags and variables inside tables', () => {
  expect(searchManual('read-only MODE')[0]).toMatchObject({ link: '#/manual/real-clusters/read-only-mode' })
  expect(searchManual('--window-port').map(({ link }) => link)).toContain('#/manual/real-clusters/connect-to-a-cluster')
  expect(searchManual('tls-server-name')[0]!.excerpt.filter((_, index) => index % 2)).toContain('tls-server-name')
  for (const { link } of searchManual('the')) expect(targets).toContain(link)
})

it.each([
  ['restore a checkpoint', 'your-labs/restore-a-checkpoint'],
  ['connect the real kubectl', 'your-own-tools/connect-the-real-kubectl'],
])('finds %j in the tutorial', (query, route) => {
  expect(searchManual(query)[0]).toMatchObject({ link: `#/manual/${route}` })
})

it.each(['', ' ', 'zzzzqqqq', '(.*[\\'])('finds nothing for %j', (query) => {
  expect(searchManual(query)).toEqual([])
})
