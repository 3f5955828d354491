import { DockerError } from '../errors/docker-error.ts'

/** The size limits of a build context, and of what an image adds to its base. */
export const imageLimits = { bytes: 32 * 1024 ** 2, entries: 20_000 }
export const limitsText = `${imageLimits.bytes / 1024 ** 2} MiB or ${imageLimits.entries} files`
export const archiveBytesMax = 256 * 1024 ** 2

/** Returns a function that counts one file, and throws DockerError past the limits. */
export function sizeCounter(subject: string, advice = ''): (bytes: number) => void {
  const remaining = { ...imageLimits }
  return (bytes) => {
    remaining.bytes -= bytes
    if (remaining.bytes < 0 || --remaining.entries < 0)
      throw new DockerError(`${subject} has more than ${limitsText}${advice}`)
  }
}
