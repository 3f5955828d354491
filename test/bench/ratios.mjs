const numbers = /\d+(?:,\d{3})*(?:\.\d+)?/g
const valueOf = (text) => Number(text.replaceAll(',', ''))
const wordsOf = (line) => line.replace(numbers, '#').replace(/\s+/g, ' ')

/** Adds the ratio and the baseline's figure to each figure that differs. Lines pair up by their words, in order. */
export function withRatios(lines, baselineLines) {
  const unpaired = [...baselineLines]
  return lines.map((line) => {
    const index = unpaired.findIndex((other) => wordsOf(other) === wordsOf(line))
    if (index === -1) return line
    const figures = unpaired.splice(index, 1)[0].match(numbers) ?? []
    return line.replace(numbers, (ours) => {
      const theirs = figures.shift()
      if (valueOf(ours) === valueOf(theirs)) return ours
      if (valueOf(theirs) === 0) return `${ours} [was ${theirs}]`
      return `${ours} [${(valueOf(ours) / valueOf(theirs)).toFixed(2)}× ${theirs}]`
    })
  })
}
