/** Breaks a suggestion that starts at `column` into the terminal's rows. What needs more than `rows` rows ends in `…`. */
export function suggestionRows(text: string, column: number, columns: number, rows: number): string[] {
  const room = rows * columns - column
  const all = [...text]
  const letters = all.length <= room ? all : room > 0 ? [...all.slice(0, room - 1), '…'] : []
  const broken = [letters.splice(0, columns - column).join('')]
  while (letters.length > 0) broken.push(letters.splice(0, columns).join(''))
  return broken
}
