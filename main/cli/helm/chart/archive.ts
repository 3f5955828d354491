import { gzipSync } from 'fflate'
import { readTar, TarError } from '../../../kernel/tar/reader.ts'
import { writeTar } from '../../../kernel/tar/writer.ts'
import { cleanPath } from '../functions/strings.ts'
import type { HelmMachine } from '../machine.ts'
import type { ChartFiles } from './chart.ts'

/** Helm's own size limits. `chartBytesMax` covers a chart and all its subcharts. */
export const chartBytesMax = 100 * 2 ** 20
export const fileBytesMax = 5 * 2 ** 20

class DamagedError extends Error {}

class NotGzipError extends Error {
  constructor(name?: string) {
    super(`file ${name === undefined ? '' : `'${name}' `}does not appear to be a gzipped archive`)
  }
}

/** Runs `read`, and adds the archive's name to an error about its bytes. */
export function namingArchive<T>(name: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (error instanceof NotGzipError) throw new NotGzipError(name)
    if (!(error instanceof DamagedError || error instanceof TarError)) throw error
    throw new Error(`${name}: ${error.message}`, { cause: error })
  }
}

/** Returns a function that unpacks chart archives in memory. All its calls share one size limit. */
export function archiveReader({ gunzip }: Pick<HelmMachine, 'gunzip'>): (archive: Uint8Array) => ChartFiles {
  let bytesLeft = chartBytesMax
  return (archive) => {
    if (archive[0] !== 0x1f || archive[1] !== 0x8b) throw new NotGzipError()
    const tar = gunzip(archive, bytesLeft)
    if (!tar)
      throw new DamagedError(
        `the chart archive is damaged, or larger than the maximum size ${chartBytesMax} when decompressed`,
      )
    bytesLeft -= tar.length
    const files = new Map<string, Uint8Array>()
    for (const { name, type, bytes } of readTar(tar)) {
      if (type !== 'file') continue
      const [top, ...parts] = name.replaceAll('\\', '/').split('/')
      const path = cleanPath(parts.join('/'))
      if (top === 'Chart.yaml') throw new Error('chart yaml not in base directory')
      if (path.startsWith('/') || /^[a-z]:\//i.test(path)) throw new Error('chart illegally contains absolute paths')
      if (path === '.') throw new Error(`chart illegally contains content outside the base directory: "${name}"`)
      if (path.startsWith('..')) throw new Error('chart illegally references parent directory')
      if (bytes.length > fileBytesMax)
        throw new Error(`decompressed chart file "${name}" is larger than the maximum file size ${fileBytesMax}`)
      files.set(path, bytes)
    }
    if (files.size === 0) throw new Error('no files in chart archive')
    return files
  }
}

export function writeArchive(name: string, files: ChartFiles, modifiedMs: number): Uint8Array {
  const entries = [...files].map(([path, bytes]) => ({
    name: `${name}/${path}`,
    type: 'file' as const,
    mode: 0o644,
    modifiedMs,
    bytes,
  }))
  return gzipSync(writeTar(entries), { mtime: 0 })
}
