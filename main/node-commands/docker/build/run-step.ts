import { DockerError } from '../errors/docker-error.ts'
import type { ImageManifest } from '../../../node/runtime/images/image.ts'
import type { LayerEntry } from '../../../node/runtime/images/layers.ts'
import { untilExit, type Invocation } from '../engine/invocation.ts'
import { changesOf } from './file-trees.ts'

const buildTools = new Set(
  (
    'ant bundle cargo cc clang cmake composer corepack dotnet g++ gcc gem go gradle java javac make mix mvn npx ' +
    'pnpm poetry rustc sbt tsc uv yarn'
  ).split(' '),
)
const missingCommand = /([\w+.-]+)"?: (?:command |executable file )?not found/g
const tailLength = 2_000

/** Runs a command in a temporary container, and returns what it changed. Throws DockerError. */
export async function runStep(
  { engine: { containers }, context }: Invocation,
  image: ImageManifest,
  command: readonly string[],
  onOutput: (text: string) => void,
): Promise<LayerEntry[]> {
  const config = { name: `build-${context.pid}`, image: 'build', command }
  const local = containers.create({ image, config, hostNetwork: true, hostname: 'buildkitsandbox' })
  const { container } = local
  const decoder = new TextDecoder()
  let tail = ''
  const failure = (exitCode: number, detail = ''): DockerError => {
    const missing = [...`${tail}\n${detail}`.matchAll(missingCommand)].map((match) => match[1]!)
    const tool = missing.find((name) => buildTools.has(name))
    const name = tool ?? (exitCode === 127 ? missing.at(-1) : undefined)
    if (name !== undefined)
      context.notSimulated(
        `the command ${name}`,
        tool ? 'builds have no compilers or build tools' : 'the simulated image lacks it; the real one may too',
        { manual: 'images.md#build-limits' },
      )
    const shown = JSON.stringify(command.join(' ').slice(0, 300))
    return new DockerError(
      `process ${shown} did not complete successfully: exit code: ${exitCode}${detail && `: ${detail}`}`,
    )
  }
  context.scope.onClose(() => containers.remove(local))
  try {
    await containers.connect(local)
    container.attached = new Set([
      (_, bytes, note) => {
        if (note !== undefined) return context.relayNote(note)
        const text = decoder.decode(bytes, { stream: true })
        tail = (tail + text).slice(-tailLength)
        onOutput(text)
      },
    ])
    try {
      containers.launch(local)
    } catch (error) {
      throw error instanceof DockerError ? failure(error.exitCode, error.message) : error
    }
    const { files } = container.processes!
    await untilExit(context, container)
    if (container.exitCode !== 0)
      throw failure(container.exitCode, container.reason === 'OOMKilled' ? 'out of memory' : '')
    return changesOf(image.root(), files.ownRoot(), '/')
  } finally {
    containers.remove(local)
  }
}
