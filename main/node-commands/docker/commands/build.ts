import { DockerError, notSimulated } from '../errors/docker-error.ts'
import { dockerfileBytesMax, DockerfileError, parseDockerfile } from '../build/dockerfile.ts'
import { DirectoryInode } from '../../../node/runtime/files/inode.ts'
import { Builder } from '../build/builder.ts'
import { readContext } from '../build/file-trees.ts'
import { Progress } from '../build/progress.ts'
import { newTag, onHost, readInput, requirePlatform, type Command, type Invocation } from '../engine/invocation.ts'
import { pushImage } from '../engine/registry-client.ts'
import { fileText } from '../../../cli/common/file-text.ts'
import { caseHint, caseWarnings } from '../../../kernel/letter-case.ts'
import { absolutePath, baseName } from '../../../node/runtime/files/path.ts'

export const build: Command = {
  usage: 'PATH | -',
  summary: 'Build an image from a Dockerfile',
  flags: 'tag|t= file|f= build-arg= target= label= no-cache pull push load quiet|q platform= progress= rm force-rm',
  operands: [0, 1],
  async run(invocation) {
    const { engine, context, flag, values, operands, print } = invocation
    const [given = engine.name === 'podman' ? '.' : undefined] = operands
    if (given === undefined) throw new DockerError("docker: 'docker build' requires 1 argument: the context, such as .")
    if (/^(?:\w+:\/\/|git@)/.test(given)) throw notSimulated('a URL as the build context', 'clone or download it first')
    requirePlatform(flag('platform'))
    if (!['auto', 'plain', 'tty'].includes(flag('progress') ?? 'auto'))
      throw notSimulated(`--progress ${flag('progress')}`)
    const names = values('tag').map((name) => newTag(engine, name))
    if (flag('push') && names.length === 0) throw new DockerError('ERROR: tag is needed when pushing to registry')
    const directory = absolutePath(context.cwd, given)
    if (given !== '-' && context.files.find(directory)?.kind !== 'directory')
      throw new DockerError(`ERROR: unable to prepare context: path "${given}" not found`)
    const path = given === '-' ? '-' : dockerfilePath(invocation, given)
    const bytes = await readInput(context, path, dockerfileBytesMax)
    const source = fileText(bytes, path === '-' ? 'the Dockerfile' : path, { lenientComments: true })
    const progress = new Progress(invocation)
    try {
      const dockerfile = parseDockerfile(source)
      const ignoreFiles = [
        `${context.path(path)}.dockerignore`,
        ...(engine.name === 'podman' ? [`${directory}/.containerignore`] : []),
        `${directory}/.dockerignore`,
      ]
      if (given !== '-' && !ignoreFiles.some((each) => context.files.exists(each)))
        for (const warning of caseWarnings(['.dockerignore'], context.files.list(directory)))
          await context.stderr.write(`WARNING: ${warning}\n`)
      const files = given === '-' ? new DirectoryInode() : await readContext(context, directory, ignoreFiles)
      const built = await new Builder(invocation, dockerfile, files, progress).build()
      const image = await onHost(invocation, engine.images.unpack(built))
      engine.images.add(image, names)
      progress.exported(image.id, names)
      if (flag('quiet')) await print(`${image.id}\n`)
    } catch (error) {
      if (!(error instanceof DockerfileError)) throw error
      if (error.note) context.notSimulated(error.note.feature, error.note.instead, error.note)
      const { line, message } = error
      const file = path === '-' ? 'Dockerfile' : path.replace(/^\.\//, '')
      const text = source.split(/\r\n?|\n/)[line - 1]?.slice(0, 200) ?? ''
      progress.failed({ image: values('tag')[0], file, line, text, message })
      throw new DockerError(`${file}:${line}\n>>> ${text}\nERROR: failed to build: ${message}`)
    }
    if (flag('push')) for (const name of names) await pushImage(invocation, name, name)
  },
}

function dockerfilePath({ engine, context, flag }: Invocation, directory: string): string {
  const names = [...(engine.name === 'podman' ? ['Containerfile'] : []), 'Dockerfile', 'dockerfile']
  const file = flag('file')
  const paths = file === undefined ? names.map((name) => `${directory.replace(/\/$/, '')}/${name}`) : [file]
  const path = paths.find((each) => each === '-' || context.files.exists(context.path(each)))
  if (path !== undefined) return path
  const wanted = context.path(file ?? `${directory}/Dockerfile`)
  const folder = absolutePath(wanted, '..')
  const hint =
    context.files.find(folder)?.kind === 'directory' ? caseHint(baseName(wanted), context.files.list(folder)) : ''
  throw new DockerError(
    `ERROR: failed to read dockerfile: open ${file ?? 'Dockerfile'}: no such file or directory${hint}`,
  )
}
