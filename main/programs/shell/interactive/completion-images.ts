/** Offers the images that a lab can pull without a download. */
import { candidate, commonestFirst, type Candidate } from '../../../api/machinery/flags/candidate.ts'
import { bundledImages } from '../../../node/runtime/images/bundled-catalogue.ts'
import type { RepositoryDeclaration } from '../../../node/runtime/images/declaration.ts'
import { standingOf } from '../../../node/runtime/images/tags.ts'

const commonest = 'nginx busybox redis httpd alpine ubuntu postgres mysql curlimages/curl nicolaka/netshoot'.split(' ')

const shortName = ({ name }: RepositoryDeclaration): string => name.replace(/^docker\.io\/(?:library\/)?/, '')

function descriptionOf({ versions, ports = [], placeholder }: RepositoryDeclaration, tag: string): string {
  const version = versions?.[tag]
  const facts = [
    version && /^v?\d/.test(version) && `Version ${version}`,
    ports.length > 0 && `Port ${ports.join(', ')}`,
    placeholder && 'Runs as a placeholder',
  ]
  return facts.filter(Boolean).join(' · ')
}

/** The repositories, or the tags of one if `part` has a colon. Each candidate's word begins with `start`. */
export function imageCandidates(start: string, part: string): Candidate[] {
  const repositories = bundledImages.repositories.filter(({ credentials }) => !credentials)
  const offer = (repository: RepositoryDeclaration, tag?: string): Candidate => {
    const label = shortName(repository) + (tag === undefined ? '' : `:${tag}`)
    return { ...candidate(label, descriptionOf(repository, tag ?? 'latest')), text: start + label }
  }
  const tagsOf = ({ versions = {} }: RepositoryDeclaration): string[] =>
    Object.keys(versions).sort((a, b) => b.localeCompare(a, 'en', { numeric: true }))
  const tagged = repositories.find((repository) => part.startsWith(`${shortName(repository)}:`))
  if (tagged) return tagsOf(tagged).map((tag) => offer(tagged, tag))
  return commonestFirst(repositories, commonest, shortName).flatMap((repository) =>
    standingOf(repository, 'latest')
      ? offer(repository)
      : tagsOf(repository)
          .slice(0, 1)
          .map((tag) => offer(repository, tag)),
  )
}
