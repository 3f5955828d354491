import { DockerError } from '../errors/docker-error.ts'

export const contextLimits = { bytes: 32 * 1024 ** 2, entries: 20_000 }
/** The limits of what an image adds to its base. They leave room for a node_modules folder with test tools. */
export const imageLimits = { bytes: 128 * 1024 ** 2, entries: 40_000 }
const textOf = ({ bytes, entries }: typeof imageLimits): string => `${bytes / 1024 ** 2} MiB or ${entries} files`
export const limitsText = textOf(imageLimits)
export const archiveBytesMax = 256 * 1024 ** 2

/** Returns a function that counts bytes and files (one by default), and throws DockerError past the limits. */
export function sizeCounter(
  subject: string,
  limits = imageLimits,
  advice = '',
): (bytes: number, entries?: number) => void {
  const used = { bytes: 0, entries: 0 }
  const refusal = (amount: string): DockerError =>
    new DockerError(`${subject} has ${amount}, over Orrery's limit of ${textOf(limits)}${advice}`)
  return (bytes, entries = 1) => {
    if ((used.bytes += bytes) > limits.bytes) throw refusal(`at least ${used.bytes} bytes`)
    if ((used.entries += entries) > limits.entries) throw refusal(`at least ${used.entries} files`)
  }
}
