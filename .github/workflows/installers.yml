name: Installers

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  installer:
    strategy:
      fail-fast: false
      matrix:
        # npm installs node-pty's binary only for the runner's own processor, so each kind of Mac builds its own dmg.
        os: [ubuntu-24.04, macos-latest, macos-15-intel, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm run dist

      # Each installed app runs its self-test, then the smoke test of its window.
      - name: Install the deb and run both tests
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y xvfb openbox xdotool xclip wmctrl x11-utils ./dist/*.deb
          orrery --version
          xvfb-run -a /opt/Orrery/orrery-desktop --self-test
          ORRERY_APP=/opt/Orrery/orrery-desktop npx vitest run --project e2e packaged-app
      - name: Run both tests in the AppImage
        if: runner.os == 'Linux'
        run: |
          chmod +x dist/*.AppImage
          "$(realpath dist/*.AppImage)" --version
          xvfb-run -a dist/*.AppImage --self-test
          ORRERY_APP=$(realpath dist/*.AppImage) npx vitest run --project e2e packaged-app
      - name: Install the dmg and run both tests
        if: runner.os == 'macOS'
        run: |
          hdiutil attach dist/*.dmg -nobrowse -mountpoint "$RUNNER_TEMP/dmg"
          ditto "$RUNNER_TEMP/dmg/Orrery.app" /Applications/Orrery.app
          /Applications/Orrery.app/Contents/Resources/app/resources/bin/orrery --version
          /Applications/Orrery.app/Contents/MacOS/Orrery --self-test
          ORRERY_APP=/Applications/Orrery.app/Contents/MacOS/Orrery npx vitest run --project e2e packaged-app
      - name: Run the NSIS installer and both tests
        if: runner.os == 'Windows'
        shell: pwsh
        run: |
          $installer = (Get-Item dist/orrery-*-x64.exe).FullName
          Start-Process $installer -ArgumentList '/S', "/D=$env:RUNNER_TEMP\Orrery" -Wait
          $env:ORRERY_APP = "$env:RUNNER_TEMP\Orrery\Orrery.exe"
          $env:Path = 'Machine', 'User' | ForEach-Object { [Environment]::GetEnvironmentVariable('Path', $_) } |
            Join-String -Separator ';' -OutputPrefix "$env:Path;"
          orrery --version
          if ($LASTEXITCODE -ne 0) { exit 1 }
          # PowerShell waits for a GUI program only in a pipeline.
          & $env:ORRERY_APP --self-test | Out-Host
          if ($LASTEXITCODE -ne 0) { exit 1 }
          npx vitest run --project e2e packaged-app

      - uses: actions/upload-artifact@v7
        with:
          name: orrery-${{ runner.os }}-${{ runner.arch }}
          if-no-files-found: error
          path: |
            dist/*.AppImage
            dist/*.deb
            dist/*.dmg
            dist/*.exe

  release:
    if: github.ref_type == 'tag'
    needs: [installer, git-install]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: orrery-*
          merge-multiple: true
          path: dist
      - name: Attach the installers to the tag's release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          if gh release view "$GITHUB_REF_NAME" > /dev/null; then
            gh release upload "$GITHUB_REF_NAME" dist/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --title "Orrery ${GITHUB_REF_NAME#v}" \
              --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
          fi

  git-install:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - working-directory: ${{ runner.temp }}
        run: |
          npm init -y
          npm install "git+file://$GITHUB_WORKSPACE"
          node_modules/.bin/orrery kubectl version --client
          node_modules/.bin/orrery --self-test
