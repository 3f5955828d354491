import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'

/** Approximate CPU time that the real image uses between container start and nginx listening. */
const startCpuMs = 80
const quotaPeriodMs = 100

/**
 * Returns the startup delay caused by CPU throttling. The first CFS period is excluded: a real kubelet needs about that
 * long to report the container as running, whereas the simulated one reports it immediately.
 */
function throttledMs(cpuLimitMillis: number): number {
  if (cpuLimitMillis <= 0) return 0
  const quotaMs = Math.max(1, (quotaPeriodMs * cpuLimitMillis) / 1000)
  return Math.max(0, Math.ceil(startCpuMs / quotaMs) - 2) * quotaPeriodMs
}

/** The nginx image's entrypoint, which logs its setup steps and then execs the command. */
export const nginxEntrypoint: Program = async (context) => {
  const command = context.argv.slice(1)
  const first = command[0]
  const { version = '' } = (context.settings ?? {}) as { readonly version?: string }
  // Images before 1.18 have no entry script.
  if ((first === 'nginx' || first === 'nginx-debug') && !/^1\.(?:\d|1[0-7])(?:\.|$)/.test(version)) {
    const delayMs = throttledMs(context.limits.cpuLimitMillis)
    if (delayMs > 0) await context.sleep(delayMs)
    const script = '/docker-entrypoint.sh:'
    const { files } = context
    const conf = files.find('/etc/nginx/conf.d/default.conf')
    const writable = conf && files.permits(conf, 2) && !files.isReadOnly('/etc/nginx/conf.d/default.conf')
    const lines = [
      `${script} /docker-entrypoint.d/ is not empty, will attempt to perform configuration`,
      `${script} Looking for shell scripts in /docker-entrypoint.d/`,
      `${script} Launching /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh`,
      ...(conf
        ? writable
          ? [
              '10-listen-on-ipv6-by-default.sh: info: Getting the checksum of /etc/nginx/conf.d/default.conf',
              '10-listen-on-ipv6-by-default.sh: info: Enabled listen on IPv6 in /etc/nginx/conf.d/default.conf',
            ]
          : [
              '10-listen-on-ipv6-by-default.sh: info: can not modify /etc/nginx/conf.d/default.conf (read-only file system?)',
            ]
        : ['10-listen-on-ipv6-by-default.sh: info: /etc/nginx/conf.d/default.conf is not a file or does not exist']),
      `${script} Sourcing /docker-entrypoint.d/15-local-resolvers.envsh`,
      `${script} Launching /docker-entrypoint.d/20-envsubst-on-templates.sh`,
      ...substituteTemplates(context),
      `${script} Launching /docker-entrypoint.d/30-tune-worker-processes.sh`,
    ]
    await context.stdout.write(sharedBytes(`${lines.join('\n')}\n`))
    const failure = await runAddedScripts(context)
    if (failure !== 0) return failure
    await context.stdout.write(sharedBytes(`${script} Configuration complete; ready for start up\n`))
  }
  return context.replace(command)
}

/** Runs the user's scripts in /docker-entrypoint.d, after the image's own. Returns the first failing exit code. */
async function runAddedScripts(context: ProcessContext): Promise<number> {
  const folder = '/docker-entrypoint.d'
  const { files } = context
  for (const name of files.find(folder)?.kind === 'directory' ? files.list(folder) : []) {
    const path = `${folder}/${name}`
    const inode = files.find(path)
    if (inode?.kind !== 'file') continue
    const say = (text: string): Promise<void> => context.stdout.write(`/docker-entrypoint.sh: ${text}\n`)
    if (!/\.(?:env)?sh$/.test(name)) await say(`Ignoring ${path}`)
    else if (!files.permits(inode, 1)) await say(`Ignoring ${path}, not executable`)
    else if (name.endsWith('.envsh'))
      throw new NotSimulatedError("an .envsh file in nginx's image", 'the container fails')
    else {
      await say(`Launching ${path}`)
      const code = await context.spawn(['/bin/sh', '-c', '"$1"', '/docker-entrypoint.sh', path]).wait()
      if (code !== 0) return code
    }
  }
  return 0
}

const known = new Map<string, Uint8Array>()

/** Encodes text through a cache, so that thousands of replicas share one copy of their identical startup log. */
function sharedBytes(text: string): Uint8Array {
  let bytes = known.get(text)
  if (!bytes) {
    bytes = new TextEncoder().encode(text)
    if (known.size < 32) known.set(text, bytes)
  }
  return bytes
}

/** Substitutes environment variables into `/etc/nginx/templates/*.template`, as the image does with envsubst. */
function substituteTemplates(context: ProcessContext): string[] {
  const directory = '/etc/nginx/templates'
  const { files, env } = context
  if (files.find(directory)?.kind !== 'directory') return []
  const said: string[] = []
  for (const name of files.list(directory)) {
    if (!name.endsWith('.template')) continue
    const target = `/etc/nginx/conf.d/${name.slice(0, -'.template'.length)}`
    const text = files
      .readText(`${directory}/${name}`)
      .replace(
        /\$\{(\w+)\}|\$(\w+)/g,
        (whole, braced: string | undefined, bare: string | undefined) => env.get(braced ?? bare ?? '') ?? whole,
      )
    said.push(`20-envsubst-on-templates.sh: Running envsubst on ${directory}/${name} to ${target}`)
    files.write(target, text)
  }
  return said
}
