import type { SiteFiles } from '../../preload/contract/site.ts'

declare global {
  /** Defined by the site's build. */
  const SITE_FILES: SiteFiles
}
