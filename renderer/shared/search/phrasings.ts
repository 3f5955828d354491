import { parse } from 'yaml'
import commands from './phrasings/commands.yaml?raw'
import lessons from './phrasings/lessons.yaml?raw'
import objects from './phrasings/objects.yaml?raw'
import problems from './phrasings/problems.yaml?raw'
import views from './phrasings/views.yaml?raw'
import type { SearchDocument } from '../../../main/explain/search/search.ts'

/** Reads YAML that has a comma-separated list for each id. */
export const parsePhrasings = (source: string): ReadonlyMap<string, readonly string[]> =>
  new Map(Object.entries(parse(source) as Record<string, string>).map(([id, list]) => [id, list.split(', ')]))

/** What users might type for each action, view, answer and main lesson, by its id. */
export const phrasings: ReadonlyMap<string, readonly string[]> = new Map(
  [views, commands, objects, problems, lessons].flatMap((source) => [...parsePhrasings(source)]),
)

/** The document of something that has phrasings. */
export const phrased = (id: string, name = ''): SearchDocument => ({ id, name, phrasings: phrasings.get(id) ?? [] })
