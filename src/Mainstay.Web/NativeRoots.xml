<Directives>
  <!-- NativeRootsTests writes this file, and explains it. -->
  <Application>
    <Assembly Name="Microsoft.AspNetCore.Components">
      <Type Name="Microsoft.AspNetCore.Components.ElementReference" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.ElementReferenceContext" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.NavigationOptions" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.ParameterView" Dynamic="Required All" />
    </Assembly>
    <Assembly Name="Microsoft.AspNetCore.Components.Endpoints">
      <Type Name="Microsoft.AspNetCore.Components.ComponentEndMarker" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.ComponentMarker" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.ComponentMarkerKey" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.ComponentParameter" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.ServerComponent" Dynamic="Required All" />
    </Assembly>
    <Assembly Name="Microsoft.AspNetCore.Components.Server">
      <Type Name="Microsoft.AspNetCore.Components.ComponentMarker" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.ComponentMarkerKey" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.ComponentParameter" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.RootComponentOperation" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.RootComponentOperationBatch" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.RootComponentOperationType" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.ServerComponent" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.WebRendererId" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.WebRootComponentDescriptor" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.WebRootComponentParameters" Dynamic="Required All" />
    </Assembly>
    <Assembly Name="Microsoft.AspNetCore.Components.Web">
      <Type Name="Microsoft.AspNetCore.Components.Forms.AntiforgeryRequestToken" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.Web.JSComponentConfigurationStore+JSComponentParameter" Dynamic="Required All" />
      <Type Name="Microsoft.AspNetCore.Components.Web.MouseEventArgs" Dynamic="Required All" />
    </Assembly>
    <Assembly Name="Microsoft.JSInterop">
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TaskResultGetter`1[[Radzen.Blazor.Rendering.Rect,Radzen.Blazor]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TaskResultGetter`1[[System.Boolean,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TaskResultGetter`1[[System.Double,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TaskResultGetter`1[[System.Double[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TaskResultGetter`1[[System.Int32,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TaskResultGetter`1[[System.Int32[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TaskResultGetter`1[[System.Object,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TaskResultGetter`1[[System.String,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TaskResultGetter`1[[System.String[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TaskResultGetter`1[[System.Threading.Tasks.VoidTaskResult,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TcsResultSetter`1[[Radzen.Blazor.Rendering.Rect,Radzen.Blazor]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TcsResultSetter`1[[System.Boolean,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TcsResultSetter`1[[System.Double,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TcsResultSetter`1[[System.Double[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TcsResultSetter`1[[System.Int32,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TcsResultSetter`1[[System.Int32[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TcsResultSetter`1[[System.Object,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TcsResultSetter`1[[System.String,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TcsResultSetter`1[[System.String[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+TcsResultSetter`1[[System.Threading.Tasks.VoidTaskResult,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
    </Assembly>
    <Assembly Name="Radzen.Blazor">
      <Type Name="Radzen.Blazor.Rendering.Rect" Dynamic="Required All" />
      <Type Name="Radzen.DialogOptions" Dynamic="Required All" />
      <Type Name="Radzen.DialogService" Dynamic="Required All" />
    </Assembly>
    <Assembly Name="System.Linq.Expressions">
      <Type Name="System.Linq.Expressions.Expression" Dynamic="Required All" />
    </Assembly>
    <Assembly Name="System.Private.CoreLib">
      <Type Name="System.Action`1[[System.Object,System.Private.CoreLib]]">
        <Method Name="Invoke" />
      </Type>
      <Type Name="System.Collections.Generic.Dictionary`2[[System.Int32,System.Private.CoreLib],[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Collections.Generic.Dictionary`2[[System.String,System.Private.CoreLib],[Microsoft.AspNetCore.Components.Web.JSComponentConfigurationStore+JSComponentParameter[],Microsoft.AspNetCore.Components.Web]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Collections.Generic.Dictionary`2[[System.String,System.Private.CoreLib],[System.Byte[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Collections.Generic.Dictionary`2[[System.String,System.Private.CoreLib],[System.Collections.Generic.List`1[[System.String,System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Collections.Generic.List`1[[System.String,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Nullable`1[[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Nullable`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Nullable`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Threading.Tasks.Task" Dynamic="Required All" />
      <Type Name="System.Threading.Tasks.TaskCompletionSource`1[[System.Object,System.Private.CoreLib]]">
        <Method Name="SetResult" />
      </Type>
      <Type Name="System.Threading.Tasks.VoidTaskResult" Dynamic="Required All" />
    </Assembly>
    <Assembly Name="System.Text.Json">
      <Type Name="System.Text.Json.Serialization.Converters.ArrayConverter`2[[Microsoft.AspNetCore.Components.RootComponentOperation[],Microsoft.AspNetCore.Components.Server],[Microsoft.AspNetCore.Components.RootComponentOperation,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ArrayConverter`2[[Microsoft.AspNetCore.Components.Web.JSComponentConfigurationStore+JSComponentParameter[],Microsoft.AspNetCore.Components.Web],[Microsoft.AspNetCore.Components.Web.JSComponentConfigurationStore+JSComponentParameter,Microsoft.AspNetCore.Components.Web]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ArrayConverter`2[[System.Double[],System.Private.CoreLib],[System.Double,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ArrayConverter`2[[System.Int32[],System.Private.CoreLib],[System.Int32,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ArrayConverter`2[[System.Object[],System.Private.CoreLib],[System.Object,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ArrayConverter`2[[System.String[],System.Private.CoreLib],[System.String,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.DictionaryOfTKeyTValueConverter`3[[System.Collections.Generic.Dictionary`2[[System.Int32,System.Private.CoreLib],[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]],System.Private.CoreLib],[System.Int32,System.Private.CoreLib],[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.DictionaryOfTKeyTValueConverter`3[[System.Collections.Generic.Dictionary`2[[System.String,System.Private.CoreLib],[Microsoft.AspNetCore.Components.Web.JSComponentConfigurationStore+JSComponentParameter[],Microsoft.AspNetCore.Components.Web]],System.Private.CoreLib],[System.String,System.Private.CoreLib],[Microsoft.AspNetCore.Components.Web.JSComponentConfigurationStore+JSComponentParameter[],Microsoft.AspNetCore.Components.Web]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.DictionaryOfTKeyTValueConverter`3[[System.Collections.Generic.Dictionary`2[[System.String,System.Private.CoreLib],[System.Byte[],System.Private.CoreLib]],System.Private.CoreLib],[System.String,System.Private.CoreLib],[System.Byte[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.DictionaryOfTKeyTValueConverter`3[[System.Collections.Generic.Dictionary`2[[System.String,System.Private.CoreLib],[System.Collections.Generic.List`1[[System.String,System.Private.CoreLib]],System.Private.CoreLib]],System.Private.CoreLib],[System.String,System.Private.CoreLib],[System.Collections.Generic.List`1[[System.String,System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.EnumConverter`1[[Microsoft.AspNetCore.Components.RootComponentOperationType,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.EnumConverter`1[[Microsoft.AspNetCore.Components.WebRendererId,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.IEnumerableOfTConverter`2[[System.Collections.Generic.IEnumerable`1[[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]],System.Private.CoreLib],[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.IListOfTConverter`2[[System.Collections.Generic.IList`1[[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Endpoints]],System.Private.CoreLib],[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.IListOfTConverter`2[[System.Collections.Generic.IList`1[[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Server]],System.Private.CoreLib],[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.IListOfTConverter`2[[System.Collections.Generic.IList`1[[System.Object,System.Private.CoreLib]],System.Private.CoreLib],[System.Object,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ListOfTConverter`2[[System.Collections.Generic.List`1[[System.String,System.Private.CoreLib]],System.Private.CoreLib],[System.String,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.NullableConverter`1[[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.NullableConverter`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.NullableConverter`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.NullableConverter`1[[System.Int32,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ComponentEndMarker,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ElementReference,Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ElementReferenceContext,Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.NavigationOptions,Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ParameterView,Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.RootComponentOperation,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.RootComponentOperationBatch,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ServerComponent,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.ServerComponent,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.Web.JSComponentConfigurationStore+JSComponentParameter,Microsoft.AspNetCore.Components.Web]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.Web.MouseEventArgs,Microsoft.AspNetCore.Components.Web]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Microsoft.AspNetCore.Components.WebRootComponentParameters,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Radzen.Blazor.Rendering.Rect,Radzen.Blazor]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[Radzen.DialogOptions,Radzen.Blazor]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.ObjectDefaultConverter`1[[System.Threading.Tasks.VoidTaskResult,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.SmallObjectWithParameterizedConstructorConverter`5[[Microsoft.AspNetCore.Components.Forms.AntiforgeryRequestToken,Microsoft.AspNetCore.Components.Web],[System.String,System.Private.CoreLib],[System.String,System.Private.CoreLib],[System.Object,System.Private.CoreLib],[System.Object,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.SmallObjectWithParameterizedConstructorConverter`5[[Microsoft.AspNetCore.Components.WebRootComponentDescriptor,Microsoft.AspNetCore.Components.Server],[System.Type,System.Private.CoreLib],[Microsoft.AspNetCore.Components.WebRootComponentParameters,Microsoft.AspNetCore.Components.Server],[System.Object,System.Private.CoreLib],[System.Object,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.UnsupportedTypeConverter`1[[Microsoft.AspNetCore.Components.RenderFragment`1[[Radzen.DialogService,Radzen.Blazor]],Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.UnsupportedTypeConverter`1[[System.Action`1[[System.Drawing.Point,System.Drawing.Primitives]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.UnsupportedTypeConverter`1[[System.Action`1[[System.Drawing.Size,System.Drawing.Primitives]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.UnsupportedTypeConverter`1[[System.Func`1[[System.Threading.Tasks.Task`1[[System.Boolean,System.Private.CoreLib]],System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Converters.UnsupportedTypeConverter`1[[System.Type,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[Microsoft.AspNetCore.Components.ElementReferenceContext,Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[Microsoft.AspNetCore.Components.ParameterView,Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[Microsoft.AspNetCore.Components.RenderFragment`1[[Radzen.DialogService,Radzen.Blazor]],Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[Microsoft.AspNetCore.Components.RootComponentOperationType,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[Microsoft.AspNetCore.Components.RootComponentOperation[],Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[Microsoft.AspNetCore.Components.WebRootComponentDescriptor,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[Microsoft.AspNetCore.Components.WebRootComponentParameters,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Action`1[[System.Drawing.Point,System.Drawing.Primitives]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Action`1[[System.Drawing.Size,System.Drawing.Primitives]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Boolean,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Collections.Generic.IList`1[[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Endpoints]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Collections.Generic.IList`1[[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Server]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Collections.Generic.IList`1[[System.Object,System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Double,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Func`1[[System.Threading.Tasks.Task`1[[System.Boolean,System.Private.CoreLib]],System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Guid,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Int32,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Int64,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Nullable`1[[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Nullable`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Endpoints]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Nullable`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Server]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Nullable`1[[System.Int32,System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.String,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonPropertyInfo`1[[System.Type,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ComponentEndMarker,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ElementReference,Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ElementReferenceContext,Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.Forms.AntiforgeryRequestToken,Microsoft.AspNetCore.Components.Web]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.NavigationOptions,Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ParameterView,Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.RenderFragment`1[[Radzen.DialogService,Radzen.Blazor]],Microsoft.AspNetCore.Components]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.RootComponentOperation,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.RootComponentOperationBatch,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.RootComponentOperationType,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.RootComponentOperation[],Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ServerComponent,Microsoft.AspNetCore.Components.Endpoints]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.ServerComponent,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.Web.JSComponentConfigurationStore+JSComponentParameter,Microsoft.AspNetCore.Components.Web]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.Web.JSComponentConfigurationStore+JSComponentParameter[],Microsoft.AspNetCore.Components.Web]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.Web.MouseEventArgs,Microsoft.AspNetCore.Components.Web]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.WebRendererId,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.WebRootComponentDescriptor,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Microsoft.AspNetCore.Components.WebRootComponentParameters,Microsoft.AspNetCore.Components.Server]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Radzen.Blazor.Rendering.Rect,Radzen.Blazor]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[Radzen.DialogOptions,Radzen.Blazor]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Action`1[[System.Drawing.Point,System.Drawing.Primitives]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Action`1[[System.Drawing.Size,System.Drawing.Primitives]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Boolean,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Byte[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Collections.Generic.Dictionary`2[[System.Int32,System.Private.CoreLib],[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Collections.Generic.Dictionary`2[[System.String,System.Private.CoreLib],[Microsoft.AspNetCore.Components.Web.JSComponentConfigurationStore+JSComponentParameter[],Microsoft.AspNetCore.Components.Web]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Collections.Generic.Dictionary`2[[System.String,System.Private.CoreLib],[System.Byte[],System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Collections.Generic.Dictionary`2[[System.String,System.Private.CoreLib],[System.Collections.Generic.List`1[[System.String,System.Private.CoreLib]],System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Collections.Generic.IEnumerable`1[[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Collections.Generic.IList`1[[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Endpoints]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Collections.Generic.IList`1[[Microsoft.AspNetCore.Components.ComponentParameter,Microsoft.AspNetCore.Components.Server]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Collections.Generic.IList`1[[System.Object,System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Collections.Generic.List`1[[System.String,System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Double,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Double[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Func`1[[System.Threading.Tasks.Task`1[[System.Boolean,System.Private.CoreLib]],System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Guid,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Int32,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Int32[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Int64,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Nullable`1[[Microsoft.AspNetCore.Components.ComponentMarker,Microsoft.AspNetCore.Components.Server]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Nullable`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Endpoints]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Nullable`1[[Microsoft.AspNetCore.Components.ComponentMarkerKey,Microsoft.AspNetCore.Components.Server]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Nullable`1[[System.Int32,System.Private.CoreLib]],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Object,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Object[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.String,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.String[],System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Text.Json.JsonElement,System.Text.Json]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Threading.Tasks.VoidTaskResult,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
      <Type Name="System.Text.Json.Serialization.Metadata.JsonTypeInfo`1[[System.Type,System.Private.CoreLib]]">
        <Method Name=".ctor" />
      </Type>
    </Assembly>
  </Application>
</Directives>
