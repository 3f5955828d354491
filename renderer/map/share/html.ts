/**
 * A story as one web page. Radio buttons hold the chosen chapter, and Back and Next are their labels, so they also work
 * where scripts do not run, such as in a sandboxed iframe.
 */
import boardStyle from '../../shared/components/storyboard/storyboard.css?raw'
import tokens from '../../shared/design/tokens.css?raw'
import { markedParts, unmarked, type Prose } from '../../../main/text/marked-text.ts'
import { drawFrames } from './draw.ts'
import { escaped, fontFace } from './markup.ts'
import pageStyle from './page.css?raw'
import { credit, type SharedStory } from '../../../main/explain/story/share/shared-story.ts'

const policy = "default-src 'none'; style-src 'unsafe-inline'; font-src data:; base-uri 'none'; form-action 'none'"
/** Adds clicks on the picture's numbers, and keys that need no focus. Safari does not scroll to a label's input. */
const script = `
const choose = (number) => document.getElementById('c' + number)?.click()
const steps = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }
addEventListener('change', ({ target }) => {
  target.focus({ preventScroll: true })
  target.scrollIntoView({ block: 'nearest' })
})
addEventListener('click', ({ target }) => choose(target.closest('[data-number]')?.dataset.number))
addEventListener('keydown', (event) => {
  if (!steps[event.key] || event.altKey || event.ctrlKey || event.metaKey || event.target.matches('.picture:focus-visible')) return
  event.preventDefault()
  choose(Number(document.querySelector(':checked').id.slice(1)) + steps[event.key])
})
`
/** A picture that would shrink further scrolls instead. */
const scaleMin = 0.75

/** One picture with each distinct shape once. `data-in` lists the frames of a shape that is not in all of them. */
function merged(frames: readonly SVGSVGElement[]): SVGSVGElement {
  const svg = frames[0]!.cloneNode(false) as SVGSVGElement
  const shapes = new Map<string, { readonly element: Element; readonly frames: Set<number> }>()
  for (const [index, frame] of frames.entries()) {
    let previous: Element | undefined
    for (const element of [...frame.children]) {
      const markup = element.outerHTML
      if (!shapes.has(markup)) {
        shapes.set(markup, { element, frames: new Set() })
        svg.insertBefore(element, previous ? previous.nextSibling : svg.firstChild)
      }
      const shape = shapes.get(markup)!
      shape.frames.add(index)
      previous = shape.element
    }
  }
  for (const { element, frames: own } of shapes.values())
    if (own.size < frames.length) element.setAttribute('data-in', [...own].join(' '))
  return svg
}

/** Frame 0 has no chosen chapter, and shows in a browser that lacks `:has`. */
function pictureOf(story: SharedStory): string {
  const frames = drawFrames(story, [undefined, ...story.captions.map(({ key }) => key)])
  if (frames.length === 0) return ''
  const svg = merged(frames.map((frame) => frame.svg))
  svg.setAttribute('style', `min-width: ${Math.round(frames[0]!.drawing.width * scaleMin)}px`)
  return `<section class="picture" tabindex="0" aria-label="Picture">${svg.outerHTML}</section>`
}

function styleOf(count: number): string {
  const themes = tokens.replace(
    /:root\[data-theme='light'\] (\{[^}]*\})/,
    '@media (prefers-color-scheme: light), print { :root $1 }',
  )
  const chosen = Array.from(
    { length: count },
    (_, index) => `main:has(#c${index + 1}:checked) [data-in]:not([data-in~='${index + 1}'])`,
  )
  const rules = [themes, boardStyle, pageStyle, `${chosen.join(',')} { display: none }`].join('\n')
  return `${fontFace}\n${rules.replace(/\/\*.*?\*\//gs, '').replace(/\s+/g, ' ')}`
}

const marked = (sentence: Prose): string =>
  markedParts(sentence)
    .map(({ text, isCode }) => (isCode ? `<code class="name">${escaped(text)}</code>` : escaped(text)))
    .join('')

export function htmlOf(story: SharedStory): string {
  const { heading, subject, summary, captions, also } = story
  const nonce = crypto.getRandomValues(new Uint32Array(4)).join('-')
  const outcome = summary && `<p class="outcome">${marked(summary)}</p>`
  const items = captions.map(({ sentence, failed }, index) => {
    const number = index + 1
    return `<li${failed ? ' class="failed"' : ''}><input type="radio" name="chapter" id="c${number}" aria-labelledby="s${number}"${number === 1 ? ' checked' : ''}><label for="c${number}" id="s${number}"><b>${number}</b> <span>${marked(sentence)}</span></label></li>`
  })
  const controls = captions.map((_, index) => {
    const back = index > 0 ? `<label for="c${index}">Back</label>` : ''
    const next =
      index + 1 < captions.length
        ? `<label for="c${index + 2}" class="next">Next</label>`
        : '<label for="c1" class="again">Start again</label>'
    return `<div data-in="${index + 1}">${back}${next}</div>`
  })
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}; script-src 'nonce-${nonce}'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(unmarked(heading))}</title>
<style>${styleOf(captions.length)}</style>
</head>
<body>
<main>
<header><h1>${marked(heading)}</h1>${outcome}<p><code>${escaped(subject)}</code></p></header>
${pictureOf(story)}
<fieldset aria-label="Chapters"><ol>
${items.join('\n')}
</ol>${also && `<p class="also">${marked(also)}</p>`}</fieldset>
<footer><small>${credit}</small>${captions.length > 1 ? controls.join('') : ''}</footer>
</main>
<script nonce="${nonce}">${script}</script>
</body>
</html>
`
}
