/** Renders a placeholder's page for a browser. It loads nothing and runs no script. */

export interface Row {
  readonly name: string
  /** Unset if it is hidden. */
  readonly value?: string
  readonly remark?: string
}

export interface Page {
  readonly image: string
  readonly tag: string | undefined
  /** The pod's name. */
  readonly instance: string
  readonly summary: readonly Row[]
  readonly sections: readonly { readonly title: string; readonly rows: readonly Row[] }[]
  readonly notices: readonly string[]
}

const style = `
:root { color-scheme: light dark; --page: #eceef1; --card: #fff; --line: #dcdfe4; --text: #171a1f; --quiet: #5d6572;
  --accent: oklch(0.48 0.12 var(--hue)); --tint: oklch(0.95 0.03 var(--hue)) }
@media (prefers-color-scheme: dark) { :root { --page: #0c0e12; --card: #191d24; --line: #2c323c; --text: #e9ebef;
  --quiet: #a0a8b5; --accent: oklch(0.82 0.11 var(--hue)); --tint: oklch(0.28 0.04 var(--hue)) } }
* { box-sizing: border-box; margin: 0 }
body { background: var(--page); color: var(--text); font: 15px/1.5 system-ui, sans-serif; padding: 28px 16px;
  overflow-wrap: anywhere }
main { max-width: 880px; margin: auto; background: var(--card); border: 1px solid var(--line); border-radius: 12px;
  overflow: hidden }
header, dl, section { padding: 18px 28px }
header { background: var(--tint); border-top: 5px solid var(--accent) }
h1 { font-size: 28px; line-height: 1.3; margin-bottom: 6px }
h1 span { color: var(--accent) }
h2 { font-size: 15px; margin-bottom: 6px }
header p, dt, .quiet { color: var(--quiet) }
dl { display: grid; grid-template-columns: repeat(auto-fill, minmax(180px, 1fr)); gap: 12px 24px }
dt, .quiet { font-size: 13px }
dd, th, td:not(.quiet) { font: 13px/1.5 ui-monospace, Menlo, Consolas, monospace; white-space: pre-wrap }
section { border-top: 1px solid var(--line) }
table { width: 100%; border-collapse: collapse; table-layout: fixed }
th, td { padding: 5px 16px 5px 0; text-align: left; vertical-align: baseline }
tr + tr { border-top: 1px solid var(--line) }
th { width: 26%; font-weight: 600 }
td.quiet { width: 26%; padding-right: 0 }
i { font: 12px system-ui, sans-serif; padding: 1px 8px; border: 1px dashed var(--quiet); border-radius: 9px;
  color: var(--quiet) }`

const escaped = (text = ''): string => text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`)

/** Each pod has its own colour, so that a reload shows load balancing. */
function hueOf(name: string): number {
  let hue = 0
  for (const character of name) hue = (hue * 31 + character.charCodeAt(0) * 137) % 360
  return hue
}

function rowHtml({ name, value, remark }: Row): string {
  const shown = value === undefined ? '<i>hidden</i>' : escaped(value)
  return `<tr><th scope="row">${escaped(name)}</th><td>${shown}</td><td class="quiet">${escaped(remark)}</td></tr>`
}

function sectionHtml({ title, rows }: Page['sections'][number]): string {
  const content = rows.length === 0 ? '<p class="quiet">None</p>' : `<table>\n${rows.map(rowHtml).join('\n')}\n</table>`
  return `<section><h2>${title}</h2>${content}</section>`
}

export function pageHtml({ image, tag, instance, summary, sections, notices }: Page): string {
  // The heading names the image.
  const details = summary.filter(({ name }) => name !== 'Image' && name !== 'Tag')
  const suffix = tag === undefined ? '' : `:${escaped(tag)}`
  return `<!DOCTYPE html>
<html lang="en" style="--hue: ${hueOf(instance)}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">
<link rel="icon" href="data:,">
<title>Placeholder for ${escaped(image)}${suffix} on ${escaped(instance)}</title>
<style>${style}
</style>
</head>
<body>
<main>
<header>
<h1>${escaped(image)}<span>${suffix}</span></h1>
${notices.map((notice) => `<p>${escaped(notice)}</p>`).join('\n')}
</header>
<dl>
${details.map(({ name, value }) => `<div><dt>${name}</dt><dd>${escaped(value)}</dd></div>`).join('\n')}
</dl>
${sections.map(sectionHtml).join('\n')}
</main>
</body>
</html>
`
}
