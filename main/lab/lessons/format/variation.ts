import { Random } from '../../../kernel/random.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { lessonSpec, type Lesson } from './lesson.ts'
import { mapTexts } from './parameters.ts'

const namespaces = 'billing catalog media payments search shipping support travel weather warehouse'.split(' ')
const applications = 'portal checkout gallery ledger planner tracker viewer booking reports inbox'.split(' ')

export function seeded(seed: number): Random {
  if (!Number.isInteger(seed) || seed < 1 || seed > 999_999) {
    throw new LabUsageError('the seed must be a whole number from 1 to 999999')
  }
  return new Random(seed)
}

/** Moves built-in repairs into one cluster of two or three workers, each with its own names, port and node. */
export function vary(repairs: readonly Lesson[], random: Random): Lesson[] {
  const workers = 2 + random.below(2)
  const spec = lessonSpec(workers, { seed: random.uint32() })
  const unused = [...namespaces]
  return repairs.map((repair) => {
    const application = random.pick(applications)
    // Every built-in repair is written with these words.
    const words: Record<string, string> = {
      shop: unused.splice(random.below(unused.length), 1)[0]!,
      storefront: application,
      'store-front': `${application}-${random.pick(['app', 'web', 'v1'])}`,
      node01: `node0${1 + random.below(workers)}`,
      8080: random.pick(['3000', '5000', '8000', '8081', '8888', '9090']),
    }
    const pattern = new RegExp(`\\b(${Object.keys(words).join('|')})\\b`, 'g')
    return { ...mapTexts(repair, (text) => text.replace(pattern, (word) => words[word]!)), spec }
  })
}
