import type { Bridge } from '../../preload/contract/bridge.ts'
import type { OpenedFile } from '../../preload/contract/files.ts'
import { fetchLinkedFile } from './linked-file.ts'
import { showScreen } from './screens.ts'

const parameter = 'lesson'
/** The id of a lesson from a file is an absolute path. */
const isBuiltInId = (text: string): boolean => /^\w[\w/-]*$/.test(text)

export const linkInAddress = (): string | undefined =>
  new URLSearchParams(location.search).get(parameter)?.trim() || undefined

/** Opens or continues the link's lesson. If that fails, it says why, and resolves when the user goes on without it. */
export async function openLink(bridge: Bridge, link: string): Promise<void> {
  try {
    if (isBuiltInId(link)) await bridge.call('lesson.open', { id: link.replace(/\/$/, '') })
    else await openFile(bridge, await fetchLinkedFile(link, new URL(location.href)))
  } catch (error) {
    const lines = (error as Error).message.replace(/^there .*/, (text) => `T${text.slice(1)}.`).split('\n')
    await new Promise<void>((resolve) => {
      const actions = { 'Continue without it': resolve, 'Try again': () => location.reload() }
      showScreen({ title: 'The link’s lesson did not open', lines, actions })
    })
  }
}

/** A lesson starts at once. The window offers anything else, such as a course, as if it had been dropped. */
async function openFile(bridge: Bridge, file: File): Promise<void> {
  const { uploadTo } = await import('./window.ts')
  await uploadTo(bridge, file)
  const opened = await new Promise<OpenedFile | null>((resolve) => {
    const stop = bridge.listen('files.state', null, (state) => {
      if (state?.type === 'reading') return
      stop()
      resolve(state)
    })
  })
  if (opened?.type !== 'refused' && opened?.type !== 'lesson') return
  try {
    if (opened.type === 'refused') throw new Error(opened.problems.join('\n'))
    await bridge.call('files.openLesson', { id: opened.id })
  } finally {
    await bridge.call('files.close', { id: opened.id })
  }
}

/** Keeps the open lesson in the address until it is completed, so that a reload continues it. Call after `openLink`. */
export function followLesson(bridge: Bridge, link: string | undefined): void {
  let linkedId: string | undefined
  let wanted = link
  bridge.listen('lesson.state', null, (lesson) => {
    linkedId ??= lesson?.id ?? ''
    if (!lesson?.saved) wanted = undefined
    else if (isBuiltInId(lesson.id)) wanted = lesson.id
    else wanted = lesson.id === linkedId ? link : undefined
    if (wanted !== linkInAddress()) writeLink(wanted)
  })
  // Back changes only the view. Chromium sends no `hashchange` if the query differs too.
  addEventListener('popstate', () => {
    if (wanted === linkInAddress()) return
    writeLink(wanted)
    dispatchEvent(new HashChangeEvent('hashchange'))
  })
}

function writeLink(link: string | undefined): void {
  const url = new URL(location.href)
  if (link) url.searchParams.set(parameter, link)
  else url.searchParams.delete(parameter)
  url.search = url.search.replaceAll('%2F', '/')
  history.replaceState(null, '', url)
}
