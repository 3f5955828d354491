import type { Lesson, Page } from './lesson.ts'

const placeholder = /\{\{param\.([^{}\s]*)\}\}/g

/** Replaces each `{{param.NAME}}` and `{{param.NAME.KEY}}`. `choose` returns the index of a parameter's value. */
export function withParameters(lesson: Lesson, choose: (count: number, name: string) => number): Lesson {
  if (!lesson.parameters) return lesson
  const texts = new Map<string, string>()
  for (const [name, values] of Object.entries(lesson.parameters)) {
    const value = values[choose(values.length, name)]!
    if (typeof value === 'string') texts.set(name, value)
    else for (const [key, text] of Object.entries(value)) texts.set(`${name}.${key}`, text)
  }
  // A value may refer to another parameter.
  const fill = (text: string, outer: readonly string[] = []): string =>
    text.replace(placeholder, (whole, name: string) => {
      const value = texts.get(name)
      if (value === undefined) throw new Error(`${whole} has no value`)
      if (outer.length > 1) throw new Error(`${whole} is nested more than once`)
      return fill(value, [...outer, name])
    })
  return { ...mapTexts(lesson, fill), parameters: undefined }
}

/** Changes every text and script of a lesson's pages. */
export function mapTexts(lesson: Lesson, change: (text: string) => string): Lesson {
  const changePage = <T extends Page>(page: T): T =>
    JSON.parse(JSON.stringify(page), (_, value: unknown) => (typeof value === 'string' ? change(value) : value)) as T
  return {
    ...lesson,
    mayChange: lesson.mayChange?.map((entry) => change(entry)),
    intro: lesson.intro && changePage(lesson.intro),
    steps: lesson.steps.map(changePage),
    finish: lesson.finish && changePage(lesson.finish),
  }
}

/** The fewest variants that use every value: variant i has the i-th value of each parameter. */
export function variantsOf(lesson: Lesson): Lesson[] {
  const length = Math.max(1, ...Object.values(lesson.parameters ?? {}).map((values) => values.length))
  return Array.from({ length }, (_, index) => withParameters(lesson, (count) => index % count))
}
