import { parseCidr, parseIp } from '../../api/machinery/ip.ts'

export const listOf = (text: string): string[] =>
  text
    .split(',')
    .map((each) => each.trim())
    .filter((each) => each !== '')

export const isRange = (text: string): boolean => (parseIp(text) ?? parseCidr(text)) !== undefined

export const isInteger = (text: string): boolean => /^[+-]?\d{1,18}$/.test(text)

/** A size such as `8m`. For any other text the template omits the directive, which leaves nginx's 1 MiB. */
export function bodyBytesMax(text: string): number {
  const [, number = '1', unit = 'm'] = /^(\d+)([kmg]?)$/i.exec(text.trim()) ?? []
  return Number(number) * 1024 ** ['', 'k', 'm', 'g'].indexOf(unit.toLowerCase())
}

export const isNextUpstream = (text: string): boolean =>
  /^(?:(?:error|timeout|invalid_header|http_(?:50[0234]|40[34]|429)|non_idempotent|off) ?)+$/.test(text)
