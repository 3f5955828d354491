export function plural(noun: string): string {
  if (/(ss|x|ch|us)$/.test(noun)) return `${noun}es`
  return noun.endsWith('s') ? noun : `${noun.replace(/([^aeiou])y$/, '$1ie')}s`
}
