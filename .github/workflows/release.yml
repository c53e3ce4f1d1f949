# Publishes the package and deploys the site. docs/internals/releasing.md lists the settings that it needs.
# npm trusts the workflow by the name of this file.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+*"]

permissions:
  contents: read

concurrency: release

jobs:
  # The build runs the code of many dependencies, so it has its own job, which has no permission to publish.
  pack:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          package-manager-cache: false
      - name: Check that the tag matches the version
        run: |
          version=$(node --print 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has the version $version."
            exit 1
          fi
      - run: npm ci --ignore-scripts
      # npm rejects the provenance unless this field names the repository that ran the workflow.
      - run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm pack # The `prepare` script builds the package.
      - uses: actions/upload-artifact@v7
        with:
          name: package
          path: "*.tgz"
          if-no-files-found: error

  ci:
    needs: pack
    uses: ./.github/workflows/ci.yml

  publish:
    needs: [pack, ci]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: npm
    permissions:
      id-token: write
    steps:
      # Trusted publishing needs npm 11.5.1 or later, which Node 24 includes.
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          package-manager-cache: false
      - uses: actions/download-artifact@v8
        with:
          name: package
      # Without --tag, npm also refuses to move `latest` to a lower version.
      - name: Publish
        run: |
          case "$GITHUB_REF_NAME" in
            *-*) npm publish ./*.tgz --provenance --access public --tag next ;;
            *) npm publish ./*.tgz --provenance --access public ;;
          esac

  # The site describes the `latest` version, so a prerelease leaves it unchanged.
  build-site:
    needs: publish
    if: ${{ !contains(github.ref_name, '-') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      pages: read
    outputs:
      artifact: site-${{ github.run_attempt }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          package-manager-cache: false
      - uses: actions/configure-pages@v6
        id: pages
      - run: npm --prefix site ci
      - run: npm --prefix site run build
        env:
          SITE_BASE: ${{ steps.pages.outputs.base_path }}
      # A deployment fails if a repeated job has left two artifacts with the same name.
      - uses: actions/upload-pages-artifact@v5
        with:
          name: site-${{ github.run_attempt }}
          path: site/dist
          retention-days: 30

  deploy-site:
    needs: build-site
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    permissions:
      id-token: write
      pages: write
    steps:
      - uses: actions/deploy-pages@v5
        id: deployment
        with:
          artifact_name: ${{ needs.build-site.outputs.artifact }}
