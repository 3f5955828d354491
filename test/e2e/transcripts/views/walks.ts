/** Walks through the parts of the window that several labs are read for. */
import { chooseInLately } from '../../support/frame.ts'
import type { ViewReader } from './view-reader.ts'
import { click, dismiss, go, has, page, textsOf } from './window.ts'

const caption = '[data-part=following]'

/** A dashboard's Look closer. Read the whole picture first. */
export async function readStages(reader: ViewReader, title: string): Promise<void> {
  if (!(await has('main [data-part=replay]'))) return
  await click('main [data-part=replay]')
  const [position = ''] = await textsOf(`main ${caption} .arrows`)
  const count = Number(/^1 of (\d+)$/.exec(position)![1])
  for (let stage = 1; stage <= count; stage++) {
    await reader.readChange(`${title}, stage ${stage}`, 'main')
    await click(`${caption} [aria-label="Next stage"]`)
  }
}

export async function readMap(reader: ViewReader, route: string): Promise<void> {
  await go(`map/${route}`)
  await reader.read(route, 'main')
  await reader.readMapShapes(`${route}, shapes`)
}

/** The first list that a count on the map opens. */
export async function readPopover(reader: ViewReader, title: string, within: string): Promise<void> {
  await click(`${within} [popovertarget]`)
  await reader.read(title, ':popover-open')
  await dismiss(':popover-open')
}

export async function follow(command: RegExp): Promise<void> {
  if (await has(`${caption} .close`)) await click(`${caption} .close`)
  await go('map/cluster')
  await chooseInLately(page, command, 'Follow')
}

export async function readStory(reader: ViewReader, command: RegExp): Promise<void> {
  await follow(command)
  await click(`${caption} .play`)
  await reader.read(command.source, `main, .story-panel, ${caption}`)
  if (!(await has('[data-also]'))) return
  await click('[data-also]')
  await reader.read(`${command.source}, Also`, '.story-panel [aria-label=Also]')
}

/** Each step of the open story. */
export async function readSteps(reader: ViewReader, title: string): Promise<void> {
  await click('[aria-label=Chapters] [data-chapter]')
  await click('.story-panel [aria-label=Chapters] .link')
  for (let step = 1; await has('.story-panel [aria-label=Steps]'); step++) {
    await reader.readChange(`${title}, step ${step}`, '.story-panel .inside')
    await click('.story-panel button', 'Next')
  }
}

/** Each chapter of the open story, as the cluster was then. */
export async function readChaptersOnMap(reader: ViewReader, title: string): Promise<void> {
  await click('main [aria-label=Pictures] button', 'Cluster')
  await click('[aria-label=Chapters] [data-chapter]')
  for (const index of (await textsOf('.story-panel [aria-label=Chapters] [data-chapter]')).keys()) {
    await reader.readChange(`${title}, chapter ${index + 1} on the map`, 'main')
    await click('.story-panel button', 'Next')
  }
}
