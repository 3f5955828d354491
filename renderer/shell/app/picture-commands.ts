import { onScopeDispose } from 'vue'
import type { CommandHandlers } from '../../shared/stores/app-commands.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { isPresenting } from '../../shared/stores/presenting.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { copyPicture } from '../../shared/design/clipboard.ts'
import { saveFile } from '../files/save.ts'

/** Presenting, saving and copying what the window shows. */
export function pictureCommands(): CommandHandlers {
  const navigation = useNavigation()
  const toasts = useToasts()
  // The browser leaves full screen by itself, on Esc.
  const onFullScreen = (): void => void (isPresenting.value &&= document.fullscreenElement !== null)
  document.addEventListener('fullscreenchange', onFullScreen)
  onScopeDispose(() => document.removeEventListener('fullscreenchange', onFullScreen))

  async function save(): Promise<void> {
    const file = await saveFile(await drawPicture(), {
      title: 'Save picture',
      fileName: `orrery-${navigation.place.view}.png`,
      type: { name: 'PNG image', extensions: ['png'] },
      isPrivate: false,
    })
    if (file) toasts.note('Picture saved', file)
  }
  async function copy(): Promise<void> {
    await copyPicture(drawPicture)
    toasts.note('Picture copied')
  }
  return {
    'view.present': { run: togglePresenting },
    'file.savePicture': { run: () => save().catch(reportFailure('The picture was not saved')) },
    'file.copyPicture': { run: () => copy().catch(reportFailure('The picture was not copied')) },
  }
}

function togglePresenting(): void {
  isPresenting.value = !isPresenting.value
  const change = isPresenting.value ? document.documentElement.requestFullscreen() : document.exitFullscreen()
  // Where full screen is refused, the presentation fills the window.
  change.catch(() => {})
}

const drawPicture = async (): Promise<Blob> => (await import('./draw-picture.ts')).drawPicture()
