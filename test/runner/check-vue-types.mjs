/**
 * Checks the types of a project with Vue components as vue-tsc does, but with the native compiler, which is several times
 * faster. Each component becomes TypeScript in a folder that `rootDirs` lays over the project's, and errors are mapped back.
 * Oxlint then runs on that folder, because it skips the rules that need types in a `.vue` file.
 *
 * Usage: node test/runner/check-vue-types.mjs FOLDER [compiler flags]
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { plainTextPlugin, withAdvice } from './plain-text-plugin.mjs'

// An import would first scan these large CommonJS files for their exports.
const require = createRequire(import.meta.url)
const ts = require('typescript')
const vue = require('@vue/language-core')

const root = fileURLToPath(new URL('../..', import.meta.url))
const [folder, ...flags] = process.argv.slice(2)
const project = resolve(folder, 'tsconfig.json')
mkdirSync(join(root, 'test-results'), { recursive: true })
const overlay = mkdtempSync(join(root, 'test-results', 'vue-types-'))
process.on('exit', () => rmSync(overlay, { recursive: true }))

/** @type {(path: string) => string} */
const withSlashes = (path) => path.replaceAll('\\', '/')
const { config } = ts.readConfigFile(project, ts.sys.readFile)
const extensions = [{ extension: 'vue', isMixedContent: true, scriptKind: ts.ScriptKind.Deferred }]
const { fileNames, options } = ts.parseJsonConfigFileContent(config, ts.sys, dirname(project), {}, project, [], extensions)
const { vueOptions } = vue.createParsedCommandLine(ts, ts.sys, withSlashes(project))
const plugins = [...vueOptions.plugins, plainTextPlugin]
const plugin = vue.createVueLanguagePlugin(ts, options, { ...vueOptions, plugins }, (/** @type {string} */ id) => id)

/** @type {Map<string, { file: string, source: string, generated: string, mappings: object[] }>} By the generated file. */
const components = new Map()
for (const file of fileNames.filter((/** @type {string} */ name) => name.endsWith('.vue'))) {
  const source = readFileSync(file, 'utf8')
  const path = join(overlay, relative(root, file))
  const virtual = plugin.createVirtualCode(withSlashes(path), 'vue', ts.ScriptSnapshot.fromString(source))
  const { snapshot, mappings } = plugin.typescript.getServiceScript(virtual).code
  const generated = snapshot.getText(0, snapshot.getLength())
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(`${path}.ts`, generated)
  components.set(`${path}.ts`, { file, source, generated, mappings })
}
const files = [...fileNames.filter((/** @type {string} */ name) => !name.endsWith('.vue')), ...components.keys()]
const compilerOptions = { rootDirs: [root, overlay] }
writeFileSync(join(overlay, 'tsconfig.json'), JSON.stringify({ extends: project, compilerOptions, files, include: [] }))

/** @type {(component: { file: string, source: string }, offset: number) => string} */
function placeIn({ file, source }, offset) {
  const before = source.slice(0, offset).split('\n')
  return `${withSlashes(relative(root, file))}(${before.length},${before.at(-1).length + 1})`
}

/**
 * Moves an error in a component to its place in the source.
 *
 * @param {string} error
 * @returns {string[]} Empty if it is about generated code that Vue exempts, such as an unused helper.
 */
function inSource(error) {
  const [place, path = '', line, column, code] = /^(.+?)\((\d+),(\d+)\)(?=: error TS(\d+))/.exec(error) ?? []
  const component = components.get(resolve(root, path))
  if (!component) return [error]
  const { generated, mappings } = component
  const offset = ts.getPositionOfLineAndCharacter({ text: generated }, line - 1, column - 1)
  const places = [...new vue.SourceMap(mappings).toSourceLocation(offset, ({ verification }) => !!verification)]
  const isReported = places.every(([, { data }]) => vue.shouldReportDiagnostics(data, 'ts', code))
  const [mapped] = places
  if (!mapped || !isReported) return []
  return [placeIn(component, mapped[0]) + withAdvice(error.slice(place.length))]
}

/**
 * Writes one of Oxlint's findings as the compiler writes an error, at its place in the source if it has one.
 *
 * @param {{ filename: string, code: string, message: string, labels: { span: { offset: number } }[] }} finding
 * @returns {string}
 */
function lintError({ filename, code, message, labels: [label] }) {
  const component = components.get(resolve(root, filename))
  if (!component || !label) return `${filename}: error ${code}: ${message}\n`
  // Oxlint counts bytes.
  const offset = Buffer.from(component.generated).toString('utf8', 0, label.span.offset).length
  const [mapped] = new vue.SourceMap(component.mappings).toSourceLocation(offset)
  return `${placeIn(component, mapped?.[0] ?? 0)}: error ${code}: ${message}\n`
}

/** @type {(program: string, ...args: string[]) => import('node:child_process').SpawnSyncReturns<string>} */
const run = (program, ...args) =>
  spawnSync(process.execPath, [join(root, 'node_modules', program), ...args], { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 28 })

const { status, stdout, stderr } = run('typescript-7/bin/tsc', '-p', overlay, '--pretty', 'false', ...flags)
const reported = stdout.split(/^(?=\S)/m).filter(Boolean)
// After a syntax error (TS1xxx) the compiler checks no types, so none may be left out.
const errors = reported.flatMap((error) => (/: error TS1\d{3}:/.test(error) ? (inSource(error)[0] ?? error) : inSource(error)))
process.stdout.write(errors.join(''))
process.stderr.write(stderr)
const hasCrashed = status !== 0 && (reported.length === 0 || status === null || stderr !== '')

// Git ignores the overlay.
const lint = run('oxlint/bin/oxlint', '--type-aware', '--no-ignore=vcs', '--format=json', overlay)
process.stdout.write(lint.stdout.startsWith('{') ? JSON.parse(lint.stdout).diagnostics.map(lintError).join('') : lint.stdout)
process.stderr.write(lint.stderr)
process.exitCode = errors.length > 0 || hasCrashed || lint.status !== 0 ? 1 : 0
