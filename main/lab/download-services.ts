import type { DownloadCalls, DownloadStreams } from '../../preload/contract/downloads.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import type { CurrentLab } from './lifecycle/current-lab.ts'
import { rethrow } from './errors/rethrow.ts'
import type { Lab } from './lifecycle/lab.ts'
import { cacheBytesMax } from './downloads/cache.ts'
import type { Consent } from './downloads/consent.ts'

interface DownloadServices {
  readonly calls: Pick<LabServices['calls'], keyof DownloadCalls>
  readonly streams: Pick<LabServices['streams'], keyof DownloadStreams>
}

/** The window's view of the gate of whichever lab it shows. */
export function downloadServices(current: CurrentLab<Lab>): DownloadServices {
  const change = (isCall: boolean | undefined, work: (consent: Consent) => void): Promise<null> =>
    Promise.resolve(isCall ? current.lab.gate.callConsent : current.lab.gate.consent)
      .then(work)
      .then(() => null, rethrow)
  return {
    calls: {
      'downloads.answer': ({ origin, answer, isCall }) => change(isCall, (consent) => consent.answer(origin, answer)),
      'downloads.allow': ({ origins, scope, isCall }) => change(isCall, (consent) => consent.allow(origins, scope)),
      'downloads.revoke': ({ origin, isCall }) => change(isCall, (consent) => consent.revoke(origin)),
      'downloads.cacheUsage': async () => ({
        bytes: (await current.lab.gate.cache?.usage()) ?? 0,
        bytesMax: cacheBytesMax,
      }),
      'downloads.clearCache': async () => (await current.lab.gate.cache?.clear(), null),
    },
    streams: {
      'downloads.state': (_, emit) => {
        let { lab } = current
        let detach = lab.gate.listen(emit)
        const unsubscribe = current.onChange(() => {
          if (current.lab === lab) return
          detach()
          lab = current.lab
          detach = lab.gate.listen(emit)
        })
        return () => {
          unsubscribe()
          detach()
        }
      },
    },
  }
}
