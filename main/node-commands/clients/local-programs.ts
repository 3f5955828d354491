import { CliError } from '../../cli/common/cli-error.ts'
import { editorCommand } from '../../cli/kubectl/editor-command.ts'
import type { LocalMachine } from '../../cli/kubectl/local-machine.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { fetchUrl } from './fetch-url.ts'

/** Runs the external programs that kubectl needs, such as the editor, on the node. */
export function localPrograms(context: ProcessContext): LocalMachine {
  const { files, env } = context
  const temporary = (name: string): string => `/tmp/${name}${context.random.suffix(10)}`
  return {
    randomSuffix: (length) => context.random.suffix(length),
    async edit(text, ending) {
      const path = `${temporary('kubectl-edit-')}${ending}`
      files.write(path, text, { mode: 0o600 })
      const editor = editorCommand(Object.fromEntries(env))
      const argv = editor.argv(path)
      if (!context.which(argv[0]!)) throw editor.failure(argv[0]!.includes('/') ? 'failed' : 'not-found')
      if ((await context.spawn(['/bin/sh', '-c', 'exec "$@"', 'sh', ...argv]).wait()) !== 0)
        throw editor.failure('failed')
      return { path, remove: () => files.remove(path) }
    },
    async diff(differences) {
      const [live, merged, printed] = [temporary('LIVE-'), temporary('MERGED-'), temporary('diff-')]
      for (const folder of [live, merged]) files.makeDirectory(folder)
      for (const { name, before, after } of differences) {
        if (before !== undefined) files.write(`${live}/${name}`, before)
        if (after !== undefined) files.write(`${merged}/${name}`, after)
      }
      const code = await context
        .spawn([
          '/bin/sh',
          '-c',
          `${env.get('KUBECTL_EXTERNAL_DIFF') || 'diff -u -N'} "$0" "$1" > "$2"`,
          live,
          merged,
          printed,
        ])
        .wait()
      const text = files.readText(printed)
      for (const path of [live, merged, printed]) files.remove(path, { recursive: true })
      return { text, differs: code === 1 }
    },
    which: (command) => context.which(command),
    async capture(argv, variables, interactive) {
      const path = temporary('kubectl-output-')
      files.write(path, '', { mode: 0o600 })
      const script = `command -v "$1" > /dev/null || exit 127; "$@" > "$0"${interactive ? '' : ' < /dev/null'}`
      const code = await context
        .spawn(['/bin/sh', '-c', script, path, ...argv], { env: new Map([...env, ...Object.entries(variables)]) })
        .wait()
      const output = files.readText(path)
      files.remove(path)
      return code === 127 ? undefined : { code, output }
    },
    async plugin(words, leastWords, { setsKubectlPath = false } = {}) {
      const flagAt = words.findIndex((word) => word.startsWith('-'))
      const names = words.slice(0, flagAt < 0 ? undefined : flagAt).map((word) => word.replaceAll('-', '_'))
      for (let count = names.length; count >= leastWords; count--) {
        const name = ['kubectl', ...names.slice(0, count)].join('-')
        if (name.includes('/') || !context.which(name)) continue
        const own = setsKubectlPath && context.which(context.argv[0] ?? 'kubectl')
        const variables = own ? new Map([...env, ['KUBECTL_PATH', own]]) : new Map(env)
        return context.spawn([name, ...words.slice(count)], { env: variables }).wait()
      }
      return undefined
    },
    async writeFile(path, text, { isPrivate = false } = {}) {
      const place = context.path(path)
      const folder = place.slice(0, place.lastIndexOf('/'))
      if (folder !== '' && !files.exists(folder))
        files.makeDirectory(folder, { parents: true, ...(isPrivate && { mode: 0o700 }) })
      files.write(place, text, isPrivate ? { mode: 0o600 } : {})
    },
    download: (url) => fetchUrl(context, url),
    async clone(url, ref) {
      if (!context.which('git')) throw new CliError("no 'git' program on path")
      const path = temporary('kustomize-')
      const remove = (): void => void (files.exists(path) && files.remove(path, { recursive: true }))
      const code = await context.spawn(['git', 'clone', '-q', ...(ref ? ['-b', ref] : []), url, path]).wait()
      if (code === 0) return { path, remove }
      remove()
      throw new CliError(`failed to run 'git clone ${url}': exit status ${code}`)
    },
  }
}
