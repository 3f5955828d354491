import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail, usageError } from '../../lib/distribution.ts'
import { calOptions } from './options.ts'

const months = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
]
const days = ['Su', 'Mo', 'Tu', 'We', 'Th', 'Fr', 'Sa']
const width = 20

/** Uses the Julian calendar until September 1752, when Britain adopted the Gregorian calendar. */
const isLeap = (year: number): boolean => year % 4 === 0 && (year <= 1752 || year % 100 !== 0 || year % 400 === 0)

/** The weekday of the first day of a month. */
function firstDay(year: number, month: number): number {
  if (year > 1752 || (year === 1752 && month > 8)) return new Date(Date.UTC(year, month, 1)).getUTCDay()
  let day = 6 + (year - 1) + Math.floor((year - 1) / 4)
  for (let before = 0; before < month; before++) day += monthDays(year, before).length
  return day % 7
}

function monthDays(year: number, month: number): number[] {
  if (year === 1752 && month === 8) return [1, 2, ...Array.from({ length: 17 }, (_, index) => index + 14)]
  const count = [31, isLeap(year) ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month]!
  return Array.from({ length: count }, (_, index) => index + 1)
}

const centred = (text: string, room: number): string => `${' '.repeat(Math.floor((room - text.length) / 2))}${text}`

function weeks(year: number, month: number, monday: boolean): string[] {
  const shift = (firstDay(year, month) - (monday ? 1 : 0) + 7) % 7
  const cells = [...Array<string>(shift).fill('  '), ...monthDays(year, month).map((day) => String(day).padStart(2))]
  return Array.from({ length: 6 }, (_, row) => cells.slice(row * 7, row * 7 + 7).join(' '))
}

/** cal: prints the calendar of a month or a year. */
export const cal: Program = async (context) => {
  const options = await readOptions(context, calOptions)
  const { operands, flags } = options
  if (operands.length > 2) return usageError(context, '')
  const today = new Date(context.clock.now())
  const number = async (text: string, most: number): Promise<number> =>
    /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= most
      ? Number(text)
      : fail(context, /^\d+$/.test(text) ? `number ${text} is not in 1..${most} range` : `invalid number '${text}'`)
  const year = operands.length > 0 ? await number(operands.at(-1)!, 9999) : today.getUTCFullYear()
  const month =
    operands.length === 2
      ? (await number(operands[0]!, 12)) - 1
      : operands.length === 0 && !flags.has('y')
        ? today.getUTCMonth()
        : undefined
  const monday = flags.has('m')
  const head = (monday ? [...days.slice(1), days[0]!] : days).join(' ')
  if (month !== undefined) {
    const rows = weeks(year, month, monday).map((row) => (row === '' ? ' '.repeat(width + 1) : row))
    await context.stdout.write(
      [centred(`${months[month]} ${year}`, width), head, ...rows].map((row) => `${row}\n`).join(''),
    )
    return 0
  }
  const room = width + 2
  let text = `${centred(String(year), 3 * room - 2)}\n\n`
  for (let first = 0; first < 12; first += 3) {
    const three = [first, first + 1, first + 2]
    const line = (cells: readonly string[]): string =>
      `${cells
        .map((cell) => cell.padEnd(room))
        .join('')
        .trimEnd()}\n`
    text += line(three.map((each) => centred(months[each]!, width))) + line([head, head, head])
    for (let row = 0; row < 6; row++) text += line(three.map((each) => weeks(year, each, monday)[row]!))
  }
  await context.stdout.write(text)
  return 0
}
