import type { ManifestCalls } from '../../../preload/contract/manifest-check.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import type { RealServer } from '../../explain/hints/manifest/real-cluster.ts'
import type { RemoteCluster } from './client/remote-cluster.ts'

type Source = Pick<RemoteCluster, 'read'>

/** A slow server must not hold back the syntax errors. Its answer still serves the next check. */
const typingWaitMs = 2_000
/** Short, because a CustomResourceDefinition can gain a field at any time. */
const keptMs = 5_000
const keptMax = 64

const servers = new WeakMap<Source, RealServer>()

function serverOf(source: Source, waitMs: number): RealServer {
  const kept = new Map<string, { readonly answer: Promise<object | undefined>; until: number }>()
  const send = (path: string): Promise<object | undefined> => source.read(path).catch(() => undefined)
  const inTime = <T>(answer: Promise<object | undefined>): Promise<T | undefined> =>
    new Promise((resolve) => {
      const timer = setTimeout(() => resolve(undefined), waitMs)
      void answer.then((value) => {
        clearTimeout(timer)
        resolve(value as T | undefined)
      })
    })
  return {
    read: (path) => inTime(send(path)),
    readKept(path) {
      const known = kept.get(path)
      if (known && Date.now() < known.until) return inTime(known.answer)
      if (kept.size >= keptMax) kept.clear()
      const entry = { answer: send(path), until: Infinity }
      kept.set(path, entry)
      void entry.answer.then((value) => {
        if (!value || !path.includes('?hash=')) entry.until = Date.now() + keptMs
      })
      return inTime(entry.answer)
    },
  }
}

/** Answers the window's editor for a real cluster. It sends only GET requests, and loads the rules on first use. */
export function realManifestCalls(
  source: Source,
  waitMs = typingWaitMs,
): Pick<LabServices['calls'], keyof ManifestCalls> {
  const server = servers.get(source) ?? serverOf(source, waitMs)
  servers.set(source, server)
  const rules = () => import('../../explain/hints/manifest/real-cluster.ts')
  return {
    'manifest.check': async (question) => (await rules()).checkOnRealCluster(server, question),
    'manifest.placeRefusal': async (question) => (await rules()).placeOnRealCluster(server, question),
  }
}
