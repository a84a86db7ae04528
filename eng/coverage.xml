<!-- The settings of eng/coverage.sh. The product is instrumented in memory, so the built files stay as they are. -->
<Configuration>
  <CodeCoverage>
    <EnableStaticManagedInstrumentation>False</EnableStaticManagedInstrumentation>
    <EnableDynamicManagedInstrumentation>True</EnableDynamicManagedInstrumentation>
    <ModulePaths>
      <Include>
        <ModulePath>.*[Mm]ainstay[^/]*\.dll$</ModulePath>
      </Include>
      <Exclude>
        <ModulePath>.*\.Tests\.dll$</ModulePath>
        <ModulePath>.*\.Testing\.dll$</ModulePath>
      </Exclude>
    </ModulePaths>
  </CodeCoverage>
</Configuration>
