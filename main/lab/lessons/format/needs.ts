import { missingOn, type HostName } from '../../../../preload/contract/hosts.ts'
import { lessonNeeds, type LessonNeed } from '../../../../preload/contract/lesson-summary.ts'
import { nameKind } from '../../../api/machinery/internet.ts'
import type { Lesson, Step } from './lesson.ts'

const fetchingCommand = /\b(?:curl|wget|git clone|helm|(?:kubectl|k) [^\n`]*?(?:-[fk]|--filename))[ =][^\n`|;&#]*/g
/** Not a link's target, nor the value in `key=URL`. */
const address = /(?<!\]\(|\s\w[\w.]*=["']?)\b(?:https?|oci):\/\/([\w.-]+)[^\s"')]*/g
/** The sites whose release files the lab answers itself, in `programs/network/release-downloads.ts`. */
const builtInRelease =
  /dl\.k8s\.io|kind\.sigs\.k8s\.io|googleapis\.com\/(kubernetes-release|etcd|minikube)|\/(etcd|containerd|runc|cri-tools|plugins|minikube|kind|dumb-init|tini)\/releases\//

/** Whether a command fetches from the internet. In doubt it does not, because a lesson that needs that is refused. */
function downloads(text: string): boolean {
  const code = text.replace(/\\\n/g, ' ').replace(/^[ \t]*#.*/gm, '')
  // A name that the lesson serves itself is also in an Ingress, a certificate or /etc/hosts.
  const definitions = code.match(/^.*(?:\bhost(?:s|names?)?\b|--rule|--resolve|CN=|DNS:).*$/gim) ?? []
  const isOutside = (host: string): boolean =>
    nameKind(host) === 'public' && !definitions.some((line) => line.replace(address, '').includes(host))
  return (code.match(fetchingCommand) ?? []).some((command) =>
    [...command.matchAll(address)].some(([url, host]) => isOutside(host!) && !builtInRelease.test(url)),
  )
}

const signs: Readonly<Partial<Record<LessonNeed, (text: string) => boolean>>> = {
  downloads,
  // In code, a traffic address is the node's own.
  hostPorts: (text) => text.replace(/(`+)[^`]*\1/g, '').includes('{{TRAFFIC_'),
  rehearsals: (text) => text.includes('Rehearse…'),
}

/** What Markdown and scripts ask of the host. */
export const needsIn = (text: string): LessonNeed[] => lessonNeeds.filter((need) => signs[need]?.(text))

/** What the pages ask of the host. The last page's text is further reading, so it does not count. */
export function derivedNeeds({ intro, steps, assets }: Lesson): LessonNeed[] {
  const texts = [...(intro ? [intro] : []), ...steps].flatMap((page: Step) => [
    page.text,
    page.prediction?.experiment,
    page.background,
    page.foreground,
    page.verify,
    page.solution,
  ])
  const files = assets.filter(({ path }) => /\.(sh|ya?ml)$/.test(path))
  return needsIn([...texts, ...files.map(({ content }) => new TextDecoder().decode(content))].join('\n'))
}

/** Why a lesson cannot run on this host. `needs` is not called on a host that has everything. */
export function whyUnavailable(host: HostName, needs: () => readonly LessonNeed[]): string | undefined {
  const lacking = lessonNeeds.filter((need) => missingOn(host, need))
  const need = lacking.length > 0 ? needs().find((each) => lacking.includes(each)) : undefined
  return need && missingOn(host, need)
}

export const needsOf = (lesson: Lesson): readonly LessonNeed[] => lesson.needs ?? derivedNeeds(lesson)
