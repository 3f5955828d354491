/**
 * Vue draws any value, so a sentence (`Prose`) would show its marks. This plugin of Vue's language tools passes each value
 * that a template draws as text through a function that takes only plain text.
 */

const attribute = '(?:title|alt|placeholder|aria-[\\w-]+|data-[\\w-]+)'
/** An attribute counts on a component too, since it may fall through to an element. */
const beforeDrawn = new RegExp(`(?:\\{\\{|\\s(?:v-text|:${attribute})=")$`)
/** Longer than any attribute's name. */
const reach = 60

const declarations = `
type __VLS_PlainText = string | number | bigint | boolean | null | undefined
declare function __VLS_plainText<T extends __VLS_PlainText>(value: T): T
`

/** @type {(template: string, offset: number) => boolean} */
const isDrawnAt = (template, offset) => beforeDrawn.test(template.slice(Math.max(0, offset - reach), offset))

export const plainTextPlugin = () => ({
  version: 2.2,
  /**
   * A segment of `code.content` is generated text, or `[text, block, offset, features]` if it maps to the source.
   *
   * @param {string} _file
   * @param {{ template?: { content: string } }} component
   * @param {{ id: string, content: (string | [string, string, number, object])[] }} code
   */
  resolveEmbeddedCode(_file, { template }, code) {
    if (!template || !code.id.startsWith('script_')) return
    const segments = code.content
    code.content = segments.flatMap((segment, index) => {
      if (segment !== '(') return [segment]
      const [, block, offset] = segments.slice(index + 1, index + 4).find(Array.isArray) ?? []
      if (block !== 'template' || !isDrawnAt(template.content, offset)) return [segment]
      // An error is reported only if its place maps to the source.
      return ['__VLS_plainText(', ['', block, offset, { verification: true }]]
    })
    code.content.push(declarations)
  },
})

/** @type {(error: string) => string} Says what to do, in place of the compiler's words about the plugin's function. */
export const withAdvice = (error) =>
  error.replace(
    /Argument of type (.*) is not assignable to parameter of type '__VLS_PlainText'\.[^]*/,
    'A value of type $1 is drawn as plain text. Draw a sentence with <CauseText>, or with unmarked() where only plain text can stand.\n',
  )
