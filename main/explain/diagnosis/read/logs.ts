import type { LogSource } from '../diagnosis.ts'
import { logKey, logPath } from '../log-path.ts'
import type { Sources, Stored } from '../snapshot.ts'

// This limit is stated in main/explain/diagnosis/thresholds.md.
const logsMax = 30
const linesMax = 20

function failedContainers(pods: readonly Stored<'Pod'>[]): Map<string, LogSource> {
  const found = new Map<string, LogSource>()
  // Failed pods pile up, and must not use up the limit before those that still try.
  const isOver = ({ status }: Stored<'Pod'>): number => Number(status?.phase === 'Failed')
  for (const pod of pods.toSorted((a, b) => isOver(a) - isOver(b))) {
    const { name, namespace = '' } = pod.metadata
    for (const status of [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])]) {
      const { terminated } = status.state ?? {}
      const exit = terminated ?? status.lastState?.terminated
      if (!exit?.exitCode || (status.ready && status.restartCount < 2)) continue
      const key = logKey(pod, status.name, exit.exitCode)
      const source = {
        namespace,
        pod: name,
        container: status.name,
        previous: !terminated,
        restarts: status.restartCount,
      }
      if (!found.has(key)) found.set(key, source)
    }
  }
  return found
}

/** Reads the end of each failed container's log. `unread` says why one is missing. */
export async function readLogs(
  pods: readonly Stored<'Pod'>[],
  read: (path: string) => Promise<string>,
): Promise<{ readonly logs: ReturnType<Sources['logs']>; readonly unread: string | undefined }> {
  const wanted = [...failedContainers(pods)]
  const logs: Record<string, string[]> = {}
  const errors = await Promise.all(
    wanted.slice(0, logsMax).map(([key, source]) =>
      read(logPath(source, linesMax)).then(
        (text) => void (logs[key] = text.trimEnd().split('\n')),
        (error: Error) => error.message,
      ),
    ),
  )
  const limit = wanted.length > logsMax ? `only ${logsMax} of ${wanted.length} were read` : undefined
  return { logs, unread: errors.find(Boolean) ?? limit }
}
