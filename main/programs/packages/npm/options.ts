import type { OptionTable } from '../../lib/option-table.ts'

const long = (names: string): string => names.replace(/\S+/g, (name) => (name.startsWith('-') ? name : `--${name}`))

/** The settings of npm 11, and those of older releases that Dockerfiles still use. All commands share them. */
export const npmOptions: OptionTable = {
  simulated: long(`also= bin-links dev engine-strict --force,-f --global,-g if-present ignore-scripts include=
    legacy-peer-deps --location,-L= loglevel= omit= only= optional package-lock package-lock-only --prefix,-C= production
    --registry,--reg= --save,-S --save-dev,-D --save-exact,-E --save-optional,-O save-prefix= --save-prod,-P script-shell=
    shrinkwrap --silent,-s --usage,--help,-h,-H,-? --version,-v --yes,-y`),
  noEffect: long(`access= allow-directory= allow-file= allow-git= allow-remote= allow-same-version allow-scripts=
    allow-scripts-pending allow-scripts-pin audit audit-level= auth-type= browser bypass-2fa ca= cache= cache-max= cache-min=
    cafile= cert= cidr= color commit-hooks dangerously-allow-all-scripts depth= description diff= diff-dst-prefix=
    diff-ignore-all-space diff-name-only diff-no-prefix diff-src-prefix= diff-text diff-unified= editor= expect-result-count=
    expect-results expires= fetch-retries= fetch-retry-factor= fetch-retry-maxtimeout= fetch-retry-mintimeout= fetch-timeout=
    foreground-scripts format-package-lock fund git= git-tag-version heading= https-proxy= include-attestations
    include-staged include-workspace-root install-links key= local-address= logs-dir= logs-max= --long,-l maxsockets=
    --message,-m= name= node-gyp= noproxy= orgs= orgs-permission= otp= pack-destination= packages= packages-all
    packages-and-scopes-permission= password= prefer-offline prefer-online preid= progress provenance provenance-file= proxy=
    read-only rebuild-bundle replace-registry-host= sbom-format= sbom-type= scopes= searchexclude= searchlimit= searchopts=
    searchstaleness= shell= sign-git-commit sign-git-tag strict-ssl tag-version-prefix= timing token-description= unicode
    unsafe-perm update-notifier user-agent= viewer= which= workspaces-update --all,-a --quiet,-q --verbose,-d,-dd,-ddd`),
  notSimulated:
    long(`_auth= before= --call,-c= cpu= dry-run global-style globalconfig= init-author-email= init-author-name=
    init-author-url= init-license= init-module= init-private init-type= init-version= init.author.email= init.author.name=
    init.author.url= init.license= init.module= init.version= install-strategy= json legacy-bundling libc= link
    lockfile-version= min-release-age= min-release-age-exclude= node-options= offline omit-lockfile-registry-resolved os=
    package= --parseable,-p prefer-dedupe --save-bundle,-B save-peer scope= strict-allow-scripts strict-peer-deps tag= umask=
    userconfig= versions --workspace,-w= --workspaces,--ws`),
}

/** Each simulated command, followed by its aliases. */
export const npmCommands = `cache ci,clean-install,ic,install-clean config,c get help init,create,innit prune restart
  install,i,add,in,ins,inst,insta,instal,isnt,isnta,isntal,isntall run,run-script,rum,urn set start stop test,t,tst
  uninstall,remove,rm,r,un,unlink`
  .split(/\s+/)
  .map((names) => names.split(','))

export const otherNpmCommands =
  `access adduser approve-scripts audit bugs cit completion ddp dedupe deny-scripts deprecate
  diff dist-tag docs doctor edit exec explain explore find-dupes fund help-search info install-ci-test install-scripts
  install-test it la link list ll ln login logout ls org outdated owner pack ping pkg prefix profile publish query rb rebuild
  repo root sbom search show shrinkwrap stage star stars team token trust undeprecate unpublish unstar up update upgrade v
  version view whoami why x`.split(/\s+/)
