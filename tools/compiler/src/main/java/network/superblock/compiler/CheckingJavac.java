package network.superblock.compiler;

import com.google.errorprone.ErrorProneJavaCompiler;
import com.google.errorprone.scanner.BuiltInCheckerSuppliers;
import com.google.errorprone.scanner.ScannerSupplier;
import com.uber.nullaway.NullAway;
import javax.tools.JavaCompiler;
import org.codehaus.plexus.compiler.javac.InProcessCompiler;
import org.codehaus.plexus.compiler.javac.JavacCompiler;
import org.codehaus.plexus.compiler.javac.JavaxToolsCompiler;

/**
 * Gives Maven a javac with Error Prone and NullAway built in, so that they are loaded once per
 * build instead of twice per module.
 */
public final class CheckingJavac extends JavacCompiler {

  @Override
  protected InProcessCompiler inProcessCompiler() {
    return new JavaxToolsCompiler() {
      @Override
      protected JavaCompiler newJavaCompiler() {
        var nullAway = ScannerSupplier.fromBugCheckerClasses(NullAway.class);
        return new ErrorProneJavaCompiler(BuiltInCheckerSuppliers.defaultChecks().plus(nullAway));
      }
    };
  }
}
