/** Saves the window's story as a file. */
import type { Upcoming } from '../../../main/explain/story/storyboard/upcoming.ts'
import { upcomingOf } from '../../../main/explain/story/share/caption.ts'
import { useCountdowns } from '../../shared/stores/countdowns.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNextEvent } from '../../shared/stores/next-event.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { saveFile } from '../../shell/files/save.ts'
import { htmlOf } from './html.ts'
import { markdownOf } from '../../../main/explain/story/share/markdown.ts'
import { maskedStory } from './masked-story.ts'
import { pngOf } from './png.ts'
import { fileStem, sharedStory, type SharedStory } from '../../../main/explain/story/share/shared-story.ts'
import { svgOf } from './svg.ts'

export type Format = 'html' | 'svg' | 'png' | 'md'

interface Writer {
  readonly name: string
  readonly write: (story: SharedStory, chosen: string | undefined) => string | Promise<Blob>
}

const writers: Readonly<Record<Format, Writer>> = {
  html: { name: 'Web page', write: htmlOf },
  svg: { name: 'SVG image', write: (story, chosen) => svgOf(story, chosen) },
  png: { name: 'PNG image', write: (story, chosen) => pngOf(svgOf(story, chosen, true)) },
  md: { name: 'Markdown', write: markdownOf },
}

function upcomingEvent(): Upcoming | undefined {
  const next = useNextEvent().value
  return next && upcomingOf(next, useCountdowns().remainingText(next))
}

export async function share(format: Format): Promise<void> {
  const { current, command, text, way } = useSubject()
  if (!current) return
  const chosen = usePlayer().chapter?.key
  const told = await maskedStory(current.type === 'command' ? current.id : current.key, way)
  const labFolder = useLab().state?.kubeconfigPath.replace(/[\\/][^\\/]*$/, '')
  const story = sharedStory(told, command?.argv ?? text, { labFolder, upcoming: upcomingEvent() })
  const { name, write } = writers[format]
  const file = await saveFile(await write(story, chosen), {
    title: 'Share the story',
    fileName: `${fileStem(story)}.${format}`,
    type: { name, extensions: [format] },
    isPrivate: false,
  })
  if (file) useToasts().note('Story saved', file)
}
