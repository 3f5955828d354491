import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import { decimalSize } from '../../crictl/format.ts'
import { dockerEnvVariable, imageNodesMax } from '../../docker/engine/node-images.ts'
import { notSimulated, type Call, type Command } from '../command.ts'
import { archiveImages, dockerImage, imagesOn, latestHint, loadOntoNodes } from '../load-images.ts'
import { nodeNames } from '../matching-lab.ts'
import { boxTable, exiting, formatOf, profileOf } from './output.ts'

function dockerVariables(call: Call): Record<string, string> {
  return {
    DOCKER_TLS_VERIFY: '1',
    DOCKER_HOST: `tcp://${call.lab.nodes()[0]!.address}:2376`,
    DOCKER_CERT_PATH: '/root/.minikube/certs',
    [dockerEnvVariable]: profileOf(call),
  }
}

export const dockerEnv: Command = {
  summary: "Print the variables that make docker use the nodes' images",
  flags: { simulated: 'output,o= shell= unset,u', refused: 'no-proxy ssh-add ssh-host' },
  async run(call) {
    const { flags, lab, print, say } = call
    const profile = profileOf(call)
    if (!/^[a-z\d][\w.-]*$/i.test(profile)) throw exiting('MK_USAGE', `Profile name '${profile}' is not valid`)
    const shell = flags.text('shell') || 'bash'
    if (!['bash', 'sh', 'zsh', 'none'].includes(shell))
      throw notSimulated(`minikube docker-env --shell ${shell}`, 'this terminal runs bash: eval $(minikube docker-env)')
    const format = flags.changed('output')
      ? formatOf(call, 'output', ['text', 'json', 'yaml'])
      : shell === 'none' && 'text'
    const variables = dockerVariables(call)
    const isUnset = flags.bool('unset')
    say(
      isUnset
        ? 'after eval, docker has its own images again.'
        : `after eval, what docker builds, pulls, tags or removes reaches the kubelets of ${nodeNames(lab.nodes())}. To list pods' containers, use crictl ps. ${latestHint}`,
    )
    const value = isUnset ? Object.keys(variables) : variables
    if (format === 'json') return print(`${JSON.stringify(value)}\n`)
    if (format === 'yaml') return print(formatYaml(value))
    const line = ([name, text]: [string, string]): string => {
      if (format === 'text') return isUnset ? `${name}\n` : `${name}=${text}\n`
      return isUnset ? `unset ${name};\n` : `export ${name}="${text}"\n`
    }
    const hint = `\n# To point your shell to minikube's docker-daemon, run:\n# eval $(minikube -p ${profile} docker-env)\n`
    await print(Object.entries(variables).map(line).join('') + (isUnset || format ? '' : hint))
  },
}

/** Runs docker as after `minikube docker-env`, which changes the images of every node. */
async function docker(call: Call, words: readonly string[], result: string): Promise<number> {
  const { context, lab } = call
  const env = new Map([...context.env, ...Object.entries(dockerVariables(call))])
  const code = await context.spawn(['/usr/bin/docker', ...words], { env }).wait()
  if (code === 0) call.say(`${result} ${nodeNames(lab.nodes())}.`)
  return code
}

function operands({ args, path }: Call, usage: string, least: number, most = least): readonly string[] {
  if (args.length < least || args.length > most) throw exiting('MK_USAGE', `usage: ${path} ${usage}`)
  return args
}

async function load(call: Call): Promise<number> {
  const { context, flags, lab } = call
  const nodes = lab.nodes()
  for (const name of operands(call, 'IMAGE | ARCHIVE | -', 1, Infinity)) {
    const isRemote = flags.bool('pull') || flags.bool('remote')
    const isImage = isRemote || flags.bool('daemon')
    const isArchive = name === '-' || /^[./]/.test(name) || context.files.find(context.path(name))?.kind === 'file'
    const local = isRemote ? undefined : await dockerImage(call, name)
    if (isArchive && !isImage) await loadOntoNodes(call, await archiveImages(call, name, nodes), nodes)
    else if (local) await loadOntoNodes(call, [local], nodes)
    else if (flags.bool('daemon') || (await docker(call, ['pull', '-q', '--', name], `pulled ${name} onto`)) !== 0)
      throw exiting(
        'GUEST_IMAGE_LOAD',
        `Failed to load image: ${name} is not among docker's images, and was not pulled`,
      )
  }
  return 0
}

async function list(call: Call): Promise<void> {
  const format = formatOf(call, 'format', ['short', 'table', 'json', 'yaml'])
  const found = new Map<string, { id: string; repoDigests: string[]; repoTags: string[]; size: string }>()
  for (const node of call.lab
    .nodes()
    .filter((each) => each.isReachable)
    .slice(0, imageNodesMax))
    for (const { id, repoDigests, repoTags, sizeBytes } of (await imagesOn(call, node)).store.list()) {
      const tags = new Set([...(found.get(id)?.repoTags ?? []), ...repoTags])
      found.set(id, {
        id: id.replace('sha256:', ''),
        repoDigests: [...repoDigests],
        repoTags: [...tags],
        size: String(sizeBytes),
      })
    }
  const images = [...found.values()]
  call.sayOnce(
    `minikube image ls shows the images of ${call.lab.nodes().length > imageNodesMax ? `the first ${imageNodesMax}` : 'all'} nodes.`,
  )
  if (format === 'json') return call.print(`${JSON.stringify(images)}\n`)
  if (format === 'yaml') return call.print(formatYaml(images))
  const names = new Set(images.flatMap(({ repoTags }) => repoTags))
  if (format === 'short')
    return call.print(
      [...names]
        .sort()
        .reverse()
        .map((name) => `${name}\n`)
        .join(''),
    )
  const rows = images.flatMap(({ id, repoTags, size }) =>
    repoTags.map((name) => [...name.split(/:(?=[^:]*$)/), id.slice(0, 13), decimalSize(Number(size))]),
  )
  await call.print(boxTable(['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'], rows))
}

function build(call: Call): Promise<number> {
  const { context, flags } = call
  const [directory = ''] = operands(call, 'PATH', 1)
  const file = flags.text('file')
  // minikube looks for the Dockerfile in the context.
  const inContext = `${directory}/${file}`
  const words = [
    ...(flags.changed('tag') ? ['--tag', flags.text('tag')] : []),
    ...(file ? ['--file', context.files.exists(context.path(inContext)) ? inContext : file] : []),
    ...(flags.bool('push') ? ['--push'] : []),
    ...flags.list('build-opt').map((option) => `--${option}`),
  ]
  return docker(call, ['build', ...words, '--', directory], 'built the image, and loaded it onto')
}

async function pull(call: Call): Promise<number> {
  for (const name of operands(call, 'IMAGE...', 1, Infinity)) {
    const code = await docker(call, ['pull', '-q', '--', name], `pulled ${name} onto`)
    if (code !== 0) return code
  }
  return 0
}

export const image: Command = {
  summary: "Manage the nodes' images",
  subcommands: {
    build: {
      summary: 'Build an image, and load it onto every node',
      usage: 'PATH',
      flags: { simulated: 'build-opt=array file,f= push tag,t=', noEffect: 'all', refused: 'build-env= node,n=' },
      run: build,
    },
    load: {
      summary: "Load one of docker's images, or an archive, onto every node",
      usage: 'IMAGE | ARCHIVE | -',
      flags: { simulated: 'daemon pull remote overwrite' },
      run(call) {
        if (call.flags.text('overwrite') === 'false')
          throw notSimulated('minikube image load --overwrite=false', 'the command fails')
        return load(call)
      },
    },
    ls: { summary: 'List images', aliases: ['list'], flags: { simulated: 'format=' }, run: list },
    pull: { summary: 'Pull images onto every node', usage: 'IMAGE...', run: pull },
    rm: {
      summary: 'Remove images from every node',
      usage: 'IMAGE...',
      aliases: ['remove', 'unload'],
      run: (call) => docker(call, ['rmi', '--', ...operands(call, 'IMAGE...', 1, Infinity)], 'removed from'),
    },
    tag: {
      summary: 'Give an image another name on every node',
      usage: 'SOURCE TARGET',
      run: (call) => docker(call, ['tag', '--', ...operands(call, 'SOURCE TARGET', 2)], 'tagged on'),
    },
  },
  notSimulated: { 'push save': 'run eval $(minikube docker-env), then use docker' },
}
