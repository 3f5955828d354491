/** Collects the manifests that Orrery ships: samples, the example shop, and those in lessons' files, scripts and texts. */
import { readdirSync, readFileSync } from 'node:fs'
import { builtInIds, builtInLesson, examTaskIds } from '../../../main/lab/lessons/format/catalogue.ts'
import { testedVariants } from '../../../main/lab/lessons/tester/tested-variants.ts'

export interface Source {
  readonly name: string
  /** One object each. */
  readonly manifests: readonly string[]
}

const folders = ['resources/manifests', 'resources/example', 'resources/kind-examples']
const hereDocument = /<<-? *(['"]?)(\w+)\1[^\n]*\n(.*?\n)\2$/gms
const fence = /^```ya?ml\n(.*?\n)```/gms

/** The shell would expand an unquoted here-document. Any name serves for a variable, and a command's output is unknown. */
function hereDocuments(script: string): string[] {
  return [...script.matchAll(hereDocument)].flatMap(([, quote, , body = '']) => {
    if (quote) return [body]
    if (/(?<!\\)\$\(/.test(body)) return []
    return [body.replace(/(?<!\\)\$(?:\{[^}]*\}|\w+)/g, 'sample').replace(/\\([$`\\])/g, '$1')]
  })
}

function lessonTexts(id: string): string[] {
  return testedVariants(builtInLesson(id))
    .full.slice(0, 1)
    .flatMap(({ assets, intro, steps }) => {
      const scripts = [
        ...[intro, ...steps].flatMap((page) => [page?.background, page?.foreground]),
        ...steps.flatMap(({ solution, alternative, wrong = [] }) => [
          solution,
          alternative,
          ...wrong.map(({ script }) => script),
        ]),
      ]
      const prose = steps.flatMap(({ text, hints = [] }) => [text, ...hints])
      return [
        ...assets.filter(({ path }) => /\.ya?ml$/.test(path)).map(({ content }) => new TextDecoder().decode(content)),
        ...scripts.flatMap((script) => hereDocuments(script ?? '')),
        ...prose.flatMap((text) => [...text.matchAll(fence)].map(([, body = '']) => body)),
        ...prose.flatMap(hereDocuments),
      ]
    })
}

export function manifestSources(): Source[] {
  const files = folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.yaml'))
      .map((name) => `${folder}/${name}`),
  )
  const lessons = [...new Set([...builtInIds(), ...examTaskIds()])]
  const seen = new Set<string>()
  const isNewManifest = (text: string): boolean =>
    /^apiVersion:/m.test(text) &&
    /^kind:/m.test(text) &&
    /^metadata:/m.test(text) &&
    !seen.has(text) &&
    !!seen.add(text)
  return [
    ...files.sort().map((name) => ({ name, texts: [readFileSync(name, 'utf8')] })),
    ...lessons.map((name) => ({ name, texts: lessonTexts(name) })),
  ]
    .map(({ name, texts }) => ({
      name,
      manifests: texts.flatMap((text) => text.split(/^---.*\n/m)).filter(isNewManifest),
    }))
    .filter(({ manifests }) => manifests.length > 0)
}
