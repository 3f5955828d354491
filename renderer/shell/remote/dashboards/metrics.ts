export interface Sample {
  readonly labels: Readonly<Record<string, string>>
  readonly value: number
}

/** One metric of a Prometheus text page. A real page has megabytes, so only that metric's lines are parsed. */
export function samplesOf(page: string, name: string): Sample[] {
  return (
    [...page.matchAll(new RegExp(`^${name}(?:\\{(.*)\\})? (\\S+)`, 'gm'))]
      .map(([, labels = '', value]) => ({
        labels: Object.fromEntries(
          [...labels.matchAll(/(\w+)="((?:\\.|[^"\\])*)"/g)].map(([, key, text]) => [key!, text!]),
        ),
        value: Number(value),
      }))
      // The API server reports -1 for a count that it could not take.
      .filter(({ value }) => value >= 0)
  )
}

/** Undefined for a metric that the server does not export, which is not the same as zero. */
export function total(samples: readonly Sample[], where: (sample: Sample) => boolean = () => true): number | undefined {
  return samples.length > 0 ? samples.filter(where).reduce((sum, { value }) => sum + value, 0) : undefined
}

export function totalsBy(samples: readonly Sample[], ...names: string[]): { label: string; value: number }[] {
  const totals = new Map<string, number>()
  for (const { labels, value } of samples) {
    const label = names
      .map((name) => labels[name])
      .filter(Boolean)
      .join(' ')
    if (value > 0) totals.set(label, (totals.get(label) ?? 0) + value)
  }
  return [...totals].map(([label, value]) => ({ label, value }))
}
