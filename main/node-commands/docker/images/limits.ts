import { DockerError } from '../errors/docker-error.ts'

/** The size limits of a build context, and of what an image adds to its base. */
export const imageLimits = { bytes: 32 * 1024 ** 2, entries: 20_000 }
export const limitsText = `${imageLimits.bytes / 1024 ** 2} MiB or ${imageLimits.entries} files`
export const archiveBytesMax = 256 * 1024 ** 2

/** Returns a function that counts bytes and files (one by default), and throws DockerError past the limits. */
export function sizeCounter(subject: string, advice = ''): (bytes: number, entries?: number) => void {
  const used = { bytes: 0, entries: 0 }
  const refusal = (amount: string): DockerError =>
    new DockerError(`${subject} has ${amount}, over Orrery's limit of ${limitsText}${advice}`)
  return (bytes, entries = 1) => {
    if ((used.bytes += bytes) > imageLimits.bytes) throw refusal(`at least ${used.bytes} bytes`)
    if ((used.entries += entries) > imageLimits.entries) throw refusal(`at least ${used.entries} files`)
  }
}
