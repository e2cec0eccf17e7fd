name: Set up
description: Installs the build tools, and restores root's caches of Maven and the lab from the archive that CI has saved.

outputs:
  cache-key:
    description: The key under which to save the archive
    value: ${{ steps.cache.outputs.cache-primary-key }}
  cache-hit:
    description: Whether an archive with this key exists
    value: ${{ steps.cache.outputs.cache-hit }}

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: "25"
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - name: Install the Pythons that older series of ansible-core need
      uses: actions/setup-python@v7
      with:
        python-version: |
          3.11
          3.13
    - uses: actions/setup-python@v7
      with:
        python-version-file: .python-version
    - uses: actions/setup-go@v7
      with:
        go-version: "1.27"
        cache: false
    - uses: mamba-org/setup-micromamba@v2
    - name: Expire the cache monthly, so that the host image gets Debian's updates
      id: month
      shell: bash
      run: date +month=%Y-%m >>"$GITHUB_OUTPUT"
    # An archive, because the cache action cannot access root's files.
    - id: cache
      uses: actions/cache/restore@v6
      with:
        path: ~/caches.tar
        key: root-${{ runner.arch }}-${{ steps.month.outputs.month }}-${{ hashFiles('**/pom.xml', 'lab/src/main/resources/**') }}
        restore-keys: root-${{ runner.arch }}-${{ steps.month.outputs.month }}-
    - if: steps.cache.outputs.cache-matched-key != ''
      shell: bash
      run: sudo tar -C /root -xf ~/caches.tar
