import { BridgeError } from '../../preload/contract/bridge.ts'
import { correctionsMax, withoutCorrection } from '../../preload/contract/picture.ts'
import type { PictureCalls, PictureState, PictureStreams } from '../../preload/contract/picture.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import type { CurrentLab } from './lifecycle/current-lab.ts'
import type { Lab } from './lifecycle/lab.ts'
import { readLabFile, writeLabFile } from './store/lab-file.ts'
import type * as Format from './store/picture-format.ts'

interface PictureServices {
  readonly calls: Pick<LabServices['calls'], keyof PictureCalls>
  readonly streams: Pick<LabServices['streams'], keyof PictureStreams>
}

/** Loaded on first use, so that a lab starts without the validator. */
const loadFormat = (): Promise<typeof Format> => import('./store/picture-format.ts')

/** Keeps the Application picture's corrections and look in lab.json, which checkpoints and exports include. */
export function pictureServices(current: CurrentLab<Lab>): PictureServices {
  const listeners = new Set<() => void>()

  async function change(edit: (format: typeof Format, before: PictureState) => Partial<PictureState>): Promise<null> {
    const { lab } = current
    const format = await loadFormat()
    // Without a thread, the lab's folder may be unlocked or in the middle of a restore.
    const file = lab.bridge && readLabFile(lab.folder)
    if (!file) throw new BridgeError({ code: 'unavailable', message: `the lab is ${lab.state.phase}` })
    const before = format.pictureFrom(file.picture)
    writeLabFile(lab.folder, { ...file, picture: { ...before, ...edit(format, before) } })
    for (const listener of listeners) listener()
    return null
  }

  async function read(): Promise<PictureState> {
    const { pictureFrom } = await loadFormat()
    return pictureFrom(readLabFile(current.lab.folder)?.picture)
  }

  return {
    calls: {
      'picture.correct': (argument) =>
        change(({ parsed, correctionSchema }, before) => {
          const correction = parsed(correctionSchema, argument)
          const corrections = [...withoutCorrection(before.corrections, correction), correction]
          if (corrections.length <= correctionsMax) return { corrections }
          throw new BridgeError({ code: 'invalid', message: `a lab keeps at most ${correctionsMax} corrections` })
        }),
      'picture.takeBack': (ends) =>
        change(({ parsed, endsSchema }, { corrections }) => ({
          corrections: withoutCorrection(corrections, parsed(endsSchema, ends)),
        })),
      'picture.keepLook': ({ generation, look }) =>
        generation === current.state.generation
          ? change(({ parsed, lookSchema }) => ({ look: parsed(lookSchema, look) }))
          : null,
    },
    streams: {
      'picture.state': (_, emit) => {
        // The lab itself reports a lab.json that cannot be read.
        const send = (): void => void read().then(emit, () => emit({ corrections: [] }))
        const stop = current.onChange(send)
        listeners.add(send)
        send()
        return () => {
          stop()
          listeners.delete(send)
        }
      },
    },
  }
}
