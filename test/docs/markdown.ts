/** Formats text as code, also if the text contains a backtick. */
export const code = (text: string): string => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``)

export const codeList = (texts: readonly string[]): string => texts.map(code).join(', ')

export const count = (value: number): string => value.toLocaleString('en-US')

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n')
}

export const percent = (share: number): string => `${count(share * 100)}%`

export function size(bytes: number): string {
  const power = [3, 2, 1].find((each) => bytes % 1024 ** each === 0) ?? 0
  return `${count(bytes / 1024 ** power)} ${['bytes', 'KiB', 'MiB', 'GiB'][power]}`
}

export function time(ms: number): string {
  const [unit, length] = Object.entries({ hour: 3_600_000, minute: 60_000 }).find(([, each]) => ms % each === 0) ?? [
    'second',
    1_000,
  ]
  return `${count(ms / length)} ${unit}${ms === length ? '' : 's'}`
}
